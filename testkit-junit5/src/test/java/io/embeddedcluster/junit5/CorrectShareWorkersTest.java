package io.embeddedcluster.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.fault.ApplicationFault;
import io.embeddedcluster.history.Finding;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.Instance;
import io.embeddedcluster.world.Lifetime;
import io.embeddedcluster.world.Storm;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ChaosTest;
import io.embeddedcluster.world.junit.ExploreTest;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;

/** No check may blame correct share consumers or our brokers, whatever the faults are. */
@Tag("soak")
@EmbeddedCluster(
        brokers = 3,
        quorum = 3,
        lifetime = Lifetime.METHOD,
        brokerConfig = "group.share.delivery.count.limit=10",
        topics = @Topic(name = "orders", partitions = 3, replicationFactor = 3, config = "min.insync.replicas=2"))
class CorrectShareWorkersTest {
    private static final int ORDER_COUNT = 20;

    private final Set<String> done = ConcurrentHashMap.newKeySet();

    /** The injection lets the group read from the beginning. */
    @BeforeEach
    void prepareGroup(@ClientConfig("group.id=workers") KafkaShareConsumer<String, String> unused) {}

    @ChaosTest(runs = 5, applicationFaults = ApplicationFault.ANY, shrinkSeconds = 0)
    void storm(Cluster cluster, World world, Storm storm, KafkaProducer<String, String> shop) throws Exception {
        Effects<String> shipped = startWorkers(world);
        int count = 0;
        while (storm.lastsFor(8)) {
            shop.send(new ProducerRecord<>("orders", "key-" + count, "order-" + count++))
                    .get();
        }

        cluster.await().atMost(Duration.ofSeconds(90)).shareGroup("workers").hasNoLag();
        shipped.check().atLeastOnce("orders");
        assertThat(cluster.history().findings())
                .extracting(Finding::name)
                .doesNotContain("skipped-records", "redelivered-message");
    }

    @ExploreTest
    void exploration(World world, KafkaProducer<String, String> shop) {
        Effects<String> shipped = startWorkers(world);

        for (int i = 0; i < ORDER_COUNT; i++) {
            shop.send(new ProducerRecord<>("orders", "key-" + i, "order-" + i));
        }

        world.await().until("all orders are shipped", () -> done.size() == ORDER_COUNT);
        shipped.check().atLeastOnce("orders");
    }

    private Effects<String> startWorkers(World world) {
        Effects<String> shipped = world.effects("shipped");
        world.application("worker", 2, instance -> start(instance, shipped.by(instance)));
        return shipped;
    }

    private AutoCloseable start(Instance instance, Effects<String> shipped) {
        Properties settings = new Properties();
        settings.putAll(instance.properties());
        settings.put("group.id", "workers");
        AtomicBoolean isOpen = new AtomicBoolean(true);
        Thread worker = new Thread(() -> {
            try (KafkaShareConsumer<String, String> consumer =
                    new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
                consumer.subscribe(List.of("orders"));
                while (isOpen.get()) {
                    consumer.poll(Duration.ofMillis(50)).forEach(order -> {
                        shipped.add(order.value());
                        done.add(order.value());
                    });
                    consumer.commitSync();
                }
            }
        });
        worker.start();
        return () -> {
            isOpen.set(false);
            worker.join();
        };
    }
}
