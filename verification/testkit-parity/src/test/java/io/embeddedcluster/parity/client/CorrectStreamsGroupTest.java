package io.embeddedcluster.parity.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.fault.ApplicationFault;
import io.embeddedcluster.history.Finding;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.Lifetime;
import io.embeddedcluster.world.Storm;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ChaosTest;
import io.embeddedcluster.world.junit.ExploreTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.kstream.Consumed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** No check may blame a correct application with {@code group.protocol=streams} or our brokers, whatever the faults are. */
@Tag("soak")
@EmbeddedCluster(
        brokers = 3,
        quorum = 3,
        lifetime = Lifetime.METHOD,
        topics = @Topic(name = "orders", partitions = 3, replicationFactor = 3, config = "min.insync.replicas=2"))
class CorrectStreamsGroupTest {
    private static final int ORDER_COUNT = 20;

    private final Set<String> done = ConcurrentHashMap.newKeySet();

    @TempDir
    Path state;

    @ChaosTest(runs = 4, applicationFaults = ApplicationFault.ANY, shrinkSeconds = 0)
    void storm(Cluster cluster, World world, Storm storm, KafkaProducer<String, String> shop) throws Exception {
        Effects<String> shipped = startShippers(world);
        int count = 0;
        while (storm.lastsFor(8)) {
            shop.send(new ProducerRecord<>("orders", "key-" + count, "order-" + count++))
                    .get();
        }

        cluster.await().atMost(Duration.ofSeconds(90)).group("shipping").hasNoLag();
        shipped.check().atLeastOnce("orders");
        assertThat(cluster.history().findings())
                .extracting(Finding::name)
                .doesNotContain("skipped-records", "two-owners", "unfenced-commit");
    }

    @ExploreTest
    void exploration(World world, KafkaProducer<String, String> shop) {
        Effects<String> shipped = startShippers(world);

        for (int i = 0; i < ORDER_COUNT; i++) {
            shop.send(new ProducerRecord<>("orders", "key-" + i, "order-" + i));
        }

        world.await().until("all orders are shipped", () -> done.size() == ORDER_COUNT);
        shipped.check().atLeastOnce("orders");
    }

    private Effects<String> startShippers(World world) {
        Effects<String> shipped = world.effects("shipped");
        world.application("shipper", 2, instance -> {
            Properties settings = new Properties();
            settings.putAll(instance.properties());
            settings.putAll(Map.of(
                    "application.id",
                    "shipping",
                    "group.protocol",
                    "streams",
                    "commit.interval.ms",
                    100,
                    "state.dir",
                    Files.createTempDirectory(state, "instance").toString()));
            Effects<String> own = shipped.by(instance);
            StreamsBuilder builder = new StreamsBuilder();
            builder.stream("orders", Consumed.with(Serdes.String(), Serdes.String()))
                    .foreach((key, order) -> {
                        own.add(order);
                        done.add(order);
                    });
            KafkaStreams streams = new KafkaStreams(builder.build(), settings);
            // Kafka Streams 4.4 can lose a thread when its member is expelled, also on real brokers.
            streams.setUncaughtExceptionHandler(problem -> StreamThreadExceptionResponse.REPLACE_THREAD);
            streams.start();
            return streams;
        });
        return shipped;
    }
}
