package io.embeddedcluster.published.second;

import io.embeddedcluster.*;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.embeddedcluster.history.JournalEntry;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How the ensemble learns that a broker is no more: at once where its process has ended, else by its silence. */
class DeadBrokerTest {

    private static final String BY_ITS_END = "ended=broker-1";

    @Test
    void killedBrokerLosesItsSessionByItsEnd() {
        try (Cluster cluster = Cluster.builder().brokers(2).quorum(3).start()) {
            cluster.broker(1).kill();

            assertThat(firstExpiry(cluster)).endsWith(BY_ITS_END);
        }
    }

    @Test
    void pausedBrokerLosesItsSessionByItsSilence() {
        try (Cluster cluster = Cluster.builder().brokers(2).quorum(3).start()) {
            cluster.broker(1).pause();

            assertThat(firstExpiry(cluster)).doesNotContain(BY_ITS_END);
        }
    }

    @Test
    void killedBrokerKeepsItsSessionForTheTimeThatIsSet() {
        try (Cluster cluster = Cluster.builder()
                .brokers(2)
                .quorum(3)
                .brokerConfig("zookeeper.session.timeout.ms", "300")
                .start()) {
            cluster.broker(1).kill();

            assertThat(firstExpiry(cluster)).doesNotContain(BY_ITS_END);
        }
    }

    @Test
    void brokerWhoseConnectionIsResetKeepsItsSession() {
        try (Cluster cluster = Cluster.builder().brokers(1).quorum(1).start()) {
            long session = cluster.sessions().get(0).id();

            assertThat(cluster.faults()
                            .between(cluster.broker(1), cluster.quorumNode(1))
                            .reset())
                    .isPositive();
            cluster.createTopic(TopicSpec.of("orders", 1, 1)); // which takes a connection to the ensemble
            cluster.broker(1).kill();

            assertThat(firstExpiry(cluster)).contains(Long.toHexString(session)).endsWith(BY_ITS_END);
        }
    }

    private static String firstExpiry(Cluster cluster) {
        return await("a session ends")
                .until(() -> expiries(cluster), found -> !found.isEmpty())
                .get(0);
    }

    private static List<String> expiries(Cluster cluster) {
        return cluster.journal().entries().stream()
                .filter(entry -> entry.kind().equals("session-expired"))
                .map(JournalEntry::detail)
                .toList();
    }
}
