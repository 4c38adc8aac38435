package io.embeddedcluster.recipes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.junit5.EmbeddedCluster;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.api.transaction.CuratorOp;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.zookeeper.KeeperException;
import org.junit.jupiter.api.Test;

// tag::recipe[]
@EmbeddedCluster(brokers = 0, quorum = 3)
class LockTest {

    @Test
    void formerOwnerOfTheLockCannotWrite(Cluster cluster, CuratorFramework first, CuratorFramework second)
            throws Exception {
        first.create().forPath("/report");
        String lockOfFirst = acquire(first);

        // The first worker loses its session, as after a long pause of its JVM.
        cluster.session(first.getZookeeperClient().getZooKeeper().getSessionId())
                .expire();
        String lockOfSecond = acquire(second);
        write(second, lockOfSecond, "from the second worker");
        write(first, lockOfFirst, "from the first worker");

        assertThat(first.getData().forPath("/report")).asString(UTF_8).isEqualTo("from the second worker");
    }

    /** Stands for your application. Returns the znode that exists as long as this client has the lock. */
    static String acquire(CuratorFramework client) throws Exception {
        InterProcessMutex lock = new InterProcessMutex(client, "/lock");
        assertThat(lock.acquire(30, TimeUnit.SECONDS))
                .as("the lock is acquired")
                .isTrue();
        return lock.getParticipantNodes().iterator().next();
    }

    /** Stands for your application, which writes only if it still has the lock. */
    static void write(CuratorFramework client, String lock, String text) throws Exception {
        CuratorOp hasLock = client.transactionOp().check().forPath(lock);
        CuratorOp write = client.transactionOp().setData().forPath("/report", text.getBytes(UTF_8));
        try {
            client.transaction().forOperations(hasLock, write);
        } catch (KeeperException.NoNodeException lockIsLost) {
            // Another worker has taken over.
        }
    }
}
// end::recipe[]
