package io.embeddedcluster.librarybugs;

import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.world.Instance;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.retry.RetryNTimes;
import org.junit.jupiter.api.Tag;

/**
 * A scheduler runs a periodic job while it is the leader of a {@link LeaderLatch}.
 *
 * <p>If the sessions of all instances expire, ZooKeeper deletes the empty container znode of the latch. The broken release does not create
 * this znode again when it reconnects. So no instance becomes the leader again.
 *
 * @see <a href="https://github.com/apache/curator/issues/1239">CURATOR-724</a>
 */
@Tag("soak")
@EmbeddedCluster(brokers = 0, quorum = 3)
class CuratorLatchHasNoLeaderTest {

    @ExploreTest
    void leaderKeepsRunningTheJob(World world) {
        AtomicInteger runCount = new AtomicInteger();
        world.application(
                "scheduler",
                1,
                instance -> start(instance, instance.guard("job", (String name) -> runCount.incrementAndGet())));

        world.await().until("the job has run ten times", () -> runCount.get() >= 10);
    }

    private static AutoCloseable start(Instance instance, Consumer<String> job) throws Exception {
        CuratorFramework client = CuratorFrameworkFactory.newClient(
                instance.properties().getProperty("quorum.connect"), new RetryNTimes(20, 100));
        client.start();
        LeaderLatch latch = new LeaderLatch(client, "/leader");
        latch.start();
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        timer.scheduleWithFixedDelay(
                () -> {
                    if (latch.hasLeadership()) {
                        job.accept("clean-up");
                    }
                },
                0,
                50,
                TimeUnit.MILLISECONDS);
        return () -> {
            try (client;
                    latch) {
                timer.shutdownNow();
            }
        };
    }
}
