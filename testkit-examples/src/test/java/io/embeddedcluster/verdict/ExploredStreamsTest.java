package io.embeddedcluster.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.support.Summaries;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** No run meets the store that Kafka Streams has left in its default {@code state.dir}. */
@Timeout(300)
@Tag("explores")
@Tag("comparison")
class ExploredStreamsTest {

    @Test
    void eachRunCountsFromZero() {
        assertThat(Summaries.of(CountingTestCase.class, Map.of("fail", "none")))
                .contains("\n  passed: ")
                .doesNotContain("The cases run", "does not restore", "runs without faults");
    }

    @EmbeddedCluster(topics = @Topic(name = "orders", partitions = 1))
    static class CountingTestCase {
        /** All runs of a worker have one id. A later build has another id, so it does not meet the store of the ordinary run. */
        private static final String ID = "counter-" + ProcessHandle.current().pid();

        @ExploreTest(seconds = 5)
        void test(Cluster cluster, KafkaProducer<String, String> shop) throws Exception {
            CompletableFuture<Long> firstCount = new CompletableFuture<>();
            StreamsBuilder topology = new StreamsBuilder();
            topology.stream("orders", Consumed.with(Serdes.String(), Serdes.String()))
                    .groupByKey()
                    .count()
                    .toStream()
                    .foreach((key, count) -> firstCount.complete(count));
            Properties settings = cluster.clientProperties();
            settings.putAll(Map.of("application.id", ID, "commit.interval.ms", "100"));
            shop.send(new ProducerRecord<>("orders", "coat", "1")).get();

            try (KafkaStreams streams = new KafkaStreams(topology.build(), settings)) {
                streams.start();
                assertThat(firstCount.get(60, TimeUnit.SECONDS)).isOne();
            }
        }
    }
}
