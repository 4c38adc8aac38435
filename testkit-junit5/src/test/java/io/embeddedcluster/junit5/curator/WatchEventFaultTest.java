package io.embeddedcluster.junit5.curator;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.MessageFaults;
import io.embeddedcluster.fault.RequestLog;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.world.Lifetime;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;

@EmbeddedCluster(brokers = 0, lifetime = Lifetime.METHOD)
class WatchEventFaultTest {

    private final List<String> seen = new CopyOnWriteArrayList<>();

    private MessageFaults watch(Cluster cluster, ZooKeeper client) throws Exception {
        client.addWatch(
                "/",
                event -> Optional.ofNullable(event.getPath()).ifPresent(seen::add),
                AddWatchMode.PERSISTENT_RECURSIVE);
        return cluster.faults().onEveryQuorumNode().watchEvents();
    }

    private static void create(ZooKeeper client, String... paths) throws Exception {
        for (String path : paths) {
            client.create(path, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        }
    }

    @Test
    void droppedEventIsRecordedAndTheNextEventArrives(Cluster cluster, ZooKeeper watcher, ZooKeeper writer)
            throws Exception {
        MessageFaults events = watch(cluster, watcher);
        RequestLog log = events.record();
        Fault drop = events.about("/coat").drop();

        create(writer, "/coat", "/hat");

        cluster.await().until("an event has arrived", () -> !seen.isEmpty());
        assertThat(seen).containsExactly("/hat");
        assertThat(drop.timesFired()).isOne();
        assertThat(log.requests()).hasSize(2);
    }

    @Test
    void laterEventsAndRepliesWaitBehindADelayedEvent(Cluster cluster, ZooKeeper watcher, ZooKeeper writer)
            throws Exception {
        Duration delay = Duration.ofMillis(100);
        Fault late = watch(cluster, watcher).once().delay(delay);
        long beginNanos = System.nanoTime();

        create(writer, "/coat", "/hat");
        assertThat(watcher.exists("/hat", false)).isNotNull();

        assertThat(Duration.ofNanos(System.nanoTime() - beginNanos)).isGreaterThanOrEqualTo(delay);
        cluster.await().until("both events have arrived", () -> seen.size() == 2);
        assertThat(seen).containsExactly("/coat", "/hat");
        assertThat(late.timesFired()).isOne();
    }
}
