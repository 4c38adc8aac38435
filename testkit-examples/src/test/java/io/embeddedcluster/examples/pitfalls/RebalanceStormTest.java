package io.embeddedcluster.examples.pitfalls;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.junit5.ClientConfig;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * The rebalance storm: a new version is deployed to one instance after another. At each restart, the whole group stops twice and assigns
 * its partitions again. If each instance has a {@code group.instance.id}, it gets its old partitions back, and the other members continue.
 */
@EmbeddedCluster(topics = @Topic(name = "orders", partitions = 2))
@Timeout(60)
class RebalanceStormTest {

    /** A member gets these errors when its group rebalances. */
    private static final String HEARTBEATS = "heartbeat.interval.ms=50";

    private static final Duration POLL = Duration.ofMillis(20);

    @Test
    @FailsAsDocumented
    void aNamelessInstanceStopsTheOthersTwice(
            Cluster cluster,
            @ClientConfig({"group.id=order-service", "client.id=instance-1", HEARTBEATS})
                    KafkaConsumer<String, String> other,
            @ClientConfig({"group.id=order-service", "client.id=old-version", HEARTBEATS})
                    KafkaConsumer<String, String> oldVersion,
            @ClientConfig({"group.id=order-service", "client.id=new-version", HEARTBEATS})
                    KafkaConsumer<String, String> newVersion) {
        assertThat(rebalancesOfARestart(cluster, other, oldVersion, newVersion))
                .as("rebalances while one instance restarts")
                .isZero();
    }

    @Test
    void oneWithANameDisturbsNobody(
            Cluster cluster,
            @ClientConfig({"group.id=named", "group.instance.id=1", HEARTBEATS}) KafkaConsumer<String, String> other,
            @ClientConfig({"group.id=named", "group.instance.id=2", HEARTBEATS})
                    KafkaConsumer<String, String> oldVersion,
            @ClientConfig({"group.id=named", "group.instance.id=2", HEARTBEATS})
                    KafkaConsumer<String, String> newVersion) {
        assertThat(rebalancesOfARestart(cluster, other, oldVersion, newVersion)).isZero();
    }

    private static int rebalancesOfARestart(
            Cluster cluster,
            KafkaConsumer<String, String> other,
            KafkaConsumer<String, String> oldVersion,
            KafkaConsumer<String, String> newVersion) {
        String group = other.groupMetadata().groupId();
        other.subscribe(List.of("orders"));
        share(other, oldVersion);
        int before = cluster.group(group).epoch();

        oldVersion.close();
        do {
            other.poll(POLL);
        } while (!cluster.group(group).isStable());
        share(other, newVersion);
        return cluster.group(group).epoch() - before;
    }

    /** Waits until each of the two consumers has one partition. */
    private static void share(KafkaConsumer<String, String> other, KafkaConsumer<String, String> starting) {
        starting.subscribe(List.of("orders"));
        while (other.assignment().size() != 1 || starting.assignment().size() != 1) {
            other.poll(POLL);
            starting.poll(POLL);
        }
    }
}
