package io.embeddedcluster.parity.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.TopicSpec;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.world.Application;
import io.embeddedcluster.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The faults of coordinators give clients the same errors on our brokers and on real brokers. */
@Tag("comparison")
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CoordinatorFaultParityTest {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private final List<Cluster> clusters = new ArrayList<>();

    @BeforeAll
    void start() {
        for (String engine : List.of("embedded", "kafka")) {
            clusters.add(Cluster.builder()
                    .engine(engine)
                    .topic(TopicSpec.of(ORDERS.topic(), 1, 1))
                    .start());
        }
    }

    @AfterAll
    void close() {
        clusters.forEach(Cluster::close);
    }

    private static KafkaConsumer<String, String> member(Cluster cluster, String group, String protocol) {
        Properties settings = cluster.clientProperties();
        settings.putAll(Map.of("group.id", group, "group.protocol", protocol, "enable.auto.commit", "false"));
        KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(ORDERS.topic()));
        pollUntilStable(cluster, consumer, group, 1);
        cluster.await()
                .until(
                        "the consumer has the partition",
                        () -> consumer.poll(Duration.ofMillis(10)).isEmpty()
                                && !consumer.assignment().isEmpty());
        consumer.position(ORDERS);
        return consumer;
    }

    private static void pollUntilStable(
            Cluster cluster, KafkaConsumer<String, String> consumer, String group, int memberCount) {
        cluster.await()
                .atMost(Duration.ofMinutes(1))
                .until(
                        group + " is stable with " + memberCount + " members",
                        () -> consumer.poll(Duration.ofMillis(50)).isEmpty()
                                && cluster.groups().stream()
                                        .anyMatch(each -> each.id().equals(group)
                                                && each.isStable()
                                                && each.members().size() == memberCount));
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void expelledMemberCannotCommitAndJoinsAgain(String protocol) {
        for (Cluster cluster : clusters) {
            String group = "expelled-" + protocol;
            try (KafkaConsumer<String, String> consumer = member(cluster, group, protocol)) {
                cluster.faults().group(group).expelAll();

                if (protocol.equals("classic")) {
                    assertThat(catchThrowable(() -> consumer.commitSync(Map.of(ORDERS, new OffsetAndMetadata(0)))))
                            .isInstanceOfAny(CommitFailedException.class, RebalanceInProgressException.class);
                }
                pollUntilStable(cluster, consumer, group, 1);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void addedMemberStaysUntilTheFaultEnds(String protocol) {
        for (Cluster cluster : clusters) {
            String group = "visited-" + protocol;
            try (KafkaConsumer<String, String> consumer = member(cluster, group, protocol)) {
                Fault visitor = cluster.faults().group(group).addMember();
                try (visitor) {
                    pollUntilStable(cluster, consumer, group, 2);
                }
                pollUntilStable(cluster, consumer, group, 1);
                assertThat(cluster.group(group).members().get(0).id())
                        .isEqualTo(consumer.groupMetadata().memberId());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void producerGetsTheSameErrors(boolean isFenced) throws Exception {
        List<String> ours = errors(clusters.get(0), isFenced);

        assertThat(ours.get(0)).isNotEqualTo("none");
        assertThat(errors(clusters.get(1), isFenced)).isEqualTo(ours);
    }

    /** {@return the errors of a commit after the fault, and of the abort that follows} */
    private static List<String> errors(Cluster cluster, boolean isFenced) throws Exception {
        String id = "shop-" + isFenced;
        Properties settings = cluster.clientProperties();
        settings.put("transactional.id", id);
        cluster.createTopic(TopicSpec.of(id, 1, 1));
        try (KafkaProducer<String, String> shop =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            shop.initTransactions();
            shop.beginTransaction();
            shop.send(new ProducerRecord<>(id, "a coat")).get();
            if (isFenced) {
                cluster.faults().transaction(id).fence();
            } else {
                cluster.faults().transaction(id).timeOut();
            }
            cluster.await().transaction(id).isCompleted();
            assertThat(cluster.records(id)).isEmpty();
            return Stream.of(catchThrowable(shop::commitTransaction), catchThrowable(shop::abortTransaction))
                    .map(error -> error == null ? "none" : error.getClass().getSimpleName())
                    .toList();
        }
    }

    @Test
    void groupDoesNotWaitForTheSessionOfAKilledInstance() {
        for (Cluster cluster : clusters) {
            try (World world = World.of(cluster)) {
                Application shipper = world.application("shipper", 1, instance -> {
                    Properties settings = instance.properties();
                    settings.putAll(Map.of(
                            "group.id", "killed", "session.timeout.ms", "600000", "max.poll.interval.ms", "600000"));
                    KafkaConsumer<String, String> consumer =
                            new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
                    consumer.subscribe(List.of(ORDERS.topic()));
                    pollUntilStable(cluster, consumer, "killed", 1);
                    return consumer;
                });

                shipper.instance(1).kill();

                world.await()
                        .until(
                                "the group is empty",
                                () -> cluster.group("killed").members().isEmpty());
            }
        }
    }
}
