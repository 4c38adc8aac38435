package io.embeddedcluster.published.fifth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.redis.junit.EmbeddedRedis;
import io.embeddedcluster.world.Await;
import io.embeddedcluster.world.ClusterStateException;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.World;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
@EmbeddedCluster(topics = @Topic(name = "orders"))
@EmbeddedRedis(cluster = false)
class WorldTest {

    @Test
    void clustersHaveOneSeedAndOneOrderOfEvents(World world, Cluster kafka, RedisCluster redis) {
        List<ClusterNode> nodes = List.of(kafka.broker(1), redis.node(1));
        for (int round = 0; round < 5; round++) {
            for (ClusterNode node : nodes) {
                node.pause();
                node.resume();
            }
        }

        assertThat(world.clusters()).containsExactly(kafka, redis);
        assertThat(List.of(kafka.seed(), redis.seed())).containsOnly(world.seed());
        List<JournalEntry> pauses = world.journal().entries().stream()
                .filter(entry -> entry.kind().equals("pause"))
                .toList();
        assertThat(pauses.subList(pauses.size() - 4, pauses.size()))
                .extracting(JournalEntry::node)
                .containsExactly("broker-1", "redis-1", "broker-1", "redis-1");
        assertThat(pauses).extracting(JournalEntry::clusterMillis).isSorted();
    }

    @Test
    void waitsOfAllSystemsFailWithOneType(World world, Cluster kafka, RedisCluster redis) {
        for (Await await : List.of(world.await(), kafka.await(), redis.await())) {
            assertThatThrownBy(() -> await.atMost(Duration.ofMillis(1)).until("pigs fly", () -> false))
                    .isInstanceOf(ClusterStateException.class)
                    .hasMessageContaining("pigs fly");
        }
    }

    @Test
    void outboxRelayThatDeletesARowBeforeItSendsTheRecordFails(
            World world, Cluster kafka, KafkaProducer<String, String> relay) throws Exception {
        Effects<String> accepted = world.effects("accepted");
        Effects<String> published = world.effects("published");
        List.of("coat", "hat").forEach(accepted::add);

        relay.send(new ProducerRecord<>("orders", "coat")).get(); // the relay dies after it has deleted the second row
        kafka.records("orders").forEach(order -> published.add(order.valueText().orElseThrow()));

        published.check().happenedOnceFor("orders");
        assertThatThrownBy(() -> published.check().happenedOnceFor(accepted))
                .isInstanceOf(CheckFailedError.class)
                .hasMessageStartingWith("missing-effect: \"hat\"");
    }
}
