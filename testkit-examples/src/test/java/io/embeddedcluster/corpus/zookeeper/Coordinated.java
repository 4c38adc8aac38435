package io.embeddedcluster.corpus.zookeeper;

import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.world.Instance;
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
}
