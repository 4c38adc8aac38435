package io.embeddedcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.world.ClusterStateException;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What is asked of a closed cluster fails at once. */
@Timeout(20)
class ClosedClusterTest {

    @Test
    void topicIsNotCreatedAndNoQuorumNodeAdded() {
        Cluster cluster = Cluster.builder().brokers(1).quorum(3).start();
        cluster.close();

        assertThatThrownBy(() -> cluster.createTopic(TopicSpec.of("late", 1, 1)))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("the cluster is closed");
        assertThatThrownBy(cluster::addQuorumNode)
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("the cluster is closed");
        assertThatThrownBy(() -> cluster.await().registered(cluster.broker(1)))
                .isInstanceOf(ClusterStateException.class)
                .hasMessageContaining("but the cluster was closed");
    }

    @Test
    void itsLastStateIsNoAnswer() {
        Cluster cluster = Cluster.builder().topic("orders", 1).start();
        String id = cluster.clusterId();
        cluster.close();

        assertThat(Stream.<ThrowingCallable>of(
                        () -> cluster.topic("orders"),
                        cluster::topics,
                        () -> cluster.leaderOf("orders", 0),
                        () -> cluster.records("orders"),
                        cluster::controller,
                        cluster::quorumLeader,
                        cluster::sessions,
                        () -> cluster.session(7),
                        cluster::znodes,
                        cluster::groups,
                        cluster::pushedMetrics,
                        () -> cluster.group("readers"),
                        () -> cluster.coordinatorOf("readers"),
                        () -> cluster.transaction("pays"),
                        () -> cluster.transactionCoordinatorOf("pays")))
                .allSatisfy(question -> assertThatThrownBy(question)
                        .isInstanceOf(IllegalStateException.class)
                        .hasMessage("the cluster is closed"));
        assertThat(cluster.clusterId()).isEqualTo(id);
        assertThat(cluster.describe()).contains("broker-1", "down", "orders-0");
    }
}
