package io.embeddedcluster.corpus.zookeeper;

import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.world.Instance;
import java.util.concurrent.Callable;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryNTimes;

/** An application that uses ZooKeeper through Curator. */
@EmbeddedCluster(brokers = 0, quorum = 3)
abstract class Coordinated extends Entry {

    static CuratorFramework connect(String servers) {
        CuratorFramework client = CuratorFrameworkFactory.newClient(servers, new RetryNTimes(20, 100));
        client.start();
        return client;
    }

    static CuratorFramework connect(Instance instance) {
        return connect(instance.properties().getProperty("quorum.connect"));
    }

    /** Curator 5.9 creates nothing and returns no path if a protected create loses its request twice. */
    static String untilCreated(Callable<String> create) throws Exception {
        String path = create.call();
        while (path == null) {
            path = create.call();
        }
        return path;
    }
}
