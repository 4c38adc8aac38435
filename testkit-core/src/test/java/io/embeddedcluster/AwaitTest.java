package io.embeddedcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.world.ClusterStateException;
import java.time.Duration;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;

/** A condition must be true now. Metadata from before the restart of a broker do not count. */
@TestInstance(Lifecycle.PER_CLASS)
class AwaitTest {

    private static final int ROUNDS = 5;

    private Cluster cluster;

    @BeforeAll
    void start() {
        cluster = Cluster.builder()
                .brokers(3)
                .quorum(3)
                .topic(TopicSpec.of("orders", 3, 3))
                .start();
    }

    @AfterAll
    void close() {
        cluster.close();
    }

    @RepeatedTest(ROUNDS)
    void topicHasLeadersAfterTheRestartOfOneBroker() {
        restart(List.of(cluster.leaderOf("orders", 0)));

        cluster.await().topic("orders").hasLeaders();

        assertThatThrownBy(cluster::check)
                .hasMessageContaining("compared nothing"); // says first if a partition has no leader
        cluster.records("orders");
        cluster.await().topic("orders").isFullyInSync();
    }

    @RepeatedTest(ROUNDS)
    void partitionHasALeaderAfterTheRestartOfAllBrokers() {
        restart(cluster.brokers());

        Broker leader = cluster.await().leaderOf("orders", 0).exists();

        assertThat(newest(leader, "leader-began")).isGreaterThan(newest(leader, "start"));
        cluster.await().topic("orders").hasLeaders();
        assertThatThrownBy(cluster::check).hasMessageContaining("compared nothing");
        cluster.await().topic("orders").isFullyInSync();
    }

    @RepeatedTest(ROUNDS)
    void aRestartedBrokerIsAwaitedUntilItIsRegisteredAgain() {
        Broker broker = cluster.broker(2);
        restart(List.of(broker));

        cluster.await().registered(broker);

        assertThat(newest(broker, "broker-registered")).isGreaterThan(newest(broker, "start"));
        cluster.await().topic("orders").isFullyInSync();
    }

    @RepeatedTest(ROUNDS)
    void topicIsCreatedOnABrokerThatHasJustBeenStarted(RepetitionInfo round) {
        Broker broker = cluster.broker(2);
        broker.shutdown();
        broker.start();

        String name = "new-" + round.getCurrentRepetition();
        cluster.createTopic(TopicSpec.of(name, 1, 3));

        cluster.await().topic(name).isFullyInSync();
    }

    @RepeatedTest(ROUNDS)
    void theControllerIsAwaitedUntilItIsElectedAgain() {
        Broker before = cluster.controller();
        restart(List.of(before));

        cluster.await().controller();

        Broker controller = cluster.controller();
        assertThat(newest(controller, "controller-elected")).isGreaterThan(newest(before, "kill"));
        cluster.await().topic("orders").isFullyInSync();
    }

    @Test
    void waitForAnUnknownTopicListsTheKnownOnes() {
        ClusterAwait soon = cluster.await().atMost(Duration.ofMillis(1));
        for (ThrowingCallable wait : List.<ThrowingCallable>of(
                () -> soon.topic("ordres").hasLeaders(),
                () -> soon.leaderOf("ordres", 0).exists(),
                () -> soon.leaderOf("ordres", 0).isNone())) {
            assertThatThrownBy(wait)
                    .isInstanceOf(ClusterStateException.class)
                    .hasMessageContaining(", in vain\nthere is no topic ordres (expected: one of [")
                    .hasMessageContaining("orders]");
        }
    }

    private static void restart(List<Broker> brokers) {
        brokers.forEach(Broker::kill);
        brokers.forEach(Broker::start);
    }

    /** The sequence number of the newest journal entry of this kind. */
    private long newest(Broker broker, String kind) {
        return cluster.journal().entries().stream()
                .filter(entry ->
                        entry.node().equals(broker.name()) && entry.kind().equals(kind))
                .mapToLong(JournalEntry::sequence)
                .max()
                .orElse(-1);
    }
}
