package io.embeddedcluster.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.GroupView;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.world.Lifetime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
@EmbeddedCluster(topics = @Topic(name = "orders"), lifetime = Lifetime.METHOD)
class CoordinatorFaultTest {

    private static KafkaConsumer<String, String> member(Cluster cluster, String protocol) {
        Properties settings = cluster.clientProperties();
        settings.putAll(Map.of("group.id", "shipping", "group.protocol", protocol, "enable.auto.commit", "false"));
        if (protocol.equals("classic")) {
            settings.put("heartbeat.interval.ms", "50");
        }
        KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of("orders"));
        pollUntil(
                cluster,
                consumer,
                "the consumer has the partition",
                () -> !consumer.assignment().isEmpty());
        consumer.position(new TopicPartition("orders", 0)); // otherwise the request for its offset can meet the fault
        return consumer;
    }

    private static void pollUntil(
            Cluster cluster, KafkaConsumer<String, String> consumer, String what, BooleanSupplier condition) {
        cluster.await().until(what, () -> consumer.poll(Duration.ofMillis(10)).isEmpty() && condition.getAsBoolean());
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void expelledMemberJoinsAgain(String protocol, Cluster cluster) {
        try (KafkaConsumer<String, String> consumer = member(cluster, protocol)) {
            GroupView before = cluster.group("shipping");

            cluster.faults().group("shipping").expel(before.members().get(0).id());

            pollUntil(
                    cluster,
                    consumer,
                    "the consumer is back",
                    () -> cluster.group("shipping").isStable()
                            && cluster.group("shipping").epoch() > before.epoch());
            assertThat(cluster.journal().entries())
                    .extracting(JournalEntry::kind)
                    .containsOnlyOnce("member-expelled");
        }
    }

    @Test
    void commitOfAnExpelledMemberIsRefused(Cluster cluster) {
        try (KafkaConsumer<String, String> consumer = member(cluster, "classic")) {
            cluster.faults().group("shipping").expelAll();

            assertThatThrownBy(() ->
                            consumer.commitSync(Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(0))))
                    .isInstanceOfAny(CommitFailedException.class, RebalanceInProgressException.class);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void addedMemberStaysUntilTheFaultEnds(String protocol, Cluster cluster) {
        try (KafkaConsumer<String, String> consumer = member(cluster, protocol)) {
            Fault visitor = cluster.faults().group("shipping").addMember();
            try (visitor) {
                pollUntil(
                        cluster,
                        consumer,
                        "the group has two members",
                        () -> cluster.group("shipping").isStable()
                                && cluster.group("shipping").members().size() == 2);
            }

            pollUntil(
                    cluster,
                    consumer,
                    "the consumer is alone again",
                    () -> cluster.group("shipping").isStable()
                            && cluster.group("shipping").members().size() == 1
                            && !consumer.assignment().isEmpty());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void transactionThatTimesOutOrIsFencedCannotCommit(
            boolean isFenced,
            Cluster cluster,
            @ClientConfig("transactional.id=shop") KafkaProducer<String, String> shop)
            throws Exception {
        shop.initTransactions();
        shop.beginTransaction();
        shop.send(new ProducerRecord<>("orders", "a coat")).get();

        if (isFenced) {
            cluster.faults().transaction("shop").fence();
        } else {
            cluster.faults().transaction("shop").timeOut();
        }

        assertThatThrownBy(shop::commitTransaction).isInstanceOf(KafkaException.class);
        cluster.await().transaction("shop").isCompleted();
        assertThat(cluster.records("orders")).isEmpty();
        cluster.check();
    }

    @Test
    void faultWithoutATargetIsRefused(
            Cluster cluster, @ClientConfig("transactional.id=shop") KafkaProducer<String, String> shop) {
        member(cluster, "classic").close();
        shop.initTransactions();

        assertThatThrownBy(() -> cluster.faults().group("shipping").expel("nobody"))
                .hasMessageContaining("has no member nobody");
        assertThatThrownBy(cluster.faults().group("shipping")::expelAll).hasMessageContaining("has no members");
        assertThatThrownBy(cluster.faults().group("shipping")::addMember)
                .hasMessageContaining("cannot get another member");
        assertThatThrownBy(cluster.faults().transaction("shop")::timeOut)
                .hasMessageContaining("has no open transaction");
        assertThatThrownBy(cluster.faults().transaction("other")::fence).hasMessageContaining("has no producer");
    }
}
