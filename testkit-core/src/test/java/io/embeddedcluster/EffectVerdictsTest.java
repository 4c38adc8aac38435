package io.embeddedcluster;

import static io.embeddedcluster.fault.KafkaRequest.PRODUCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fixture.AllCommands;
import io.embeddedcluster.internal.command.CommandLoop;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A check of effects passes no wrong application, and fails no correct application. */
@Timeout(60)
class EffectVerdictsTest {

    private static final List<String> ORDERS = List.of("order-1", "order-2", "order-3");

    private final Cluster cluster = Cluster.builder()
            .brokerConfig("log.retention.check.interval.ms", "20")
            .brokerConfig("log.cleaner.backoff.ms", "20")
            .topic(TopicSpec.of("orders", 1, 1))
            .topic(TopicSpec.of("fleeting", 1, 1).withConfig("retention.ms", "50"))
            .topic(TopicSpec.of("prices", 1, 1)
                    .withConfig("cleanup.policy", "compact")
                    .withConfig("segment.ms", "10")
                    .withConfig("min.cleanable.dirty.ratio", "0"))
            .start();

    @AfterEach
    void close() {
        cluster.close();
    }

    private KafkaProducer<byte[], byte[]> producer(Map<String, String> configs) {
        Properties properties = cluster.clientProperties();
        properties.put("linger.ms", "0");
        properties.putAll(configs);
        return new KafkaProducer<>(properties, new ByteArraySerializer(), new ByteArraySerializer());
    }

    private void send(String topic, byte[] key, byte[] value) {
        try (KafkaProducer<byte[], byte[]> producer = producer(Map.of())) {
            producer.send(new ProducerRecord<>(topic, key, value));
        }
    }

    private void send(String topic, String key, String value) {
        send(topic, bytes(key), bytes(value));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] bytes(int number) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
    }

    private void sendOrdersThatRetentionDeletes() {
        ORDERS.forEach(order -> send("fleeting", "ann", order));
        awaitRetention();
    }

    private void awaitRetention() {
        cluster.await()
                .until(
                        "retention has deleted all",
                        () -> cluster.records("fleeting").isEmpty());
    }

    @Test
    void aRecordThatRetentionHasDeletedStillNeedsItsEffect() {
        Effects<String> shipped = cluster.effects("shipped");
        sendOrdersThatRetentionDeletes();
        shipped.add("order-2");

        assertThatThrownBy(() -> shipped.check().atLeastOnce("fleeting"))
                .isInstanceOf(CheckFailedError.class)
                .hasMessageContainingAll("\"order-1\" was never shipped", "\"order-3\" was never", "was deleted")
                .hasMessageNotContaining("order-2");
    }

    @Test
    void aFastApplicationPassesAfterRetentionUnlessItShipsTwice() {
        Effects<String> shipped = cluster.effects("shipped");
        sendOrdersThatRetentionDeletes();
        ORDERS.forEach(shipped::add);
        assertThat(shipped.check().happenedOnceFor("fleeting").isValid()).isTrue();

        shipped.add("order-2");
        assertThatThrownBy(() -> shipped.check().happenedOnceFor("fleeting"))
                .isInstanceOf(CheckFailedError.class)
                .hasMessageContaining("\"order-2\" was shipped twice");
    }

    @Test
    void recordsThatWereDeletedBeforeTheHistoryBeganLeaveTheResultUnknown() {
        sendOrdersThatRetentionDeletes();

        assertThatThrownBy(() -> cluster.effects("shipped").check().atLeastOnce("fleeting"))
                .isInstanceOf(TestkitException.class)
                .hasMessageContaining("written before the history began");
    }

    @Test
    void aDeletedRecordOfAnAbortedTransactionMustHaveNoEffect() {
        Effects<String> shipped = cluster.effects("shipped");
        try (KafkaProducer<byte[], byte[]> shop = producer(Map.of("transactional.id", "shop"))) {
            shop.initTransactions();
            shop.beginTransaction();
            shop.send(new ProducerRecord<>("fleeting", bytes("cancelled")));
            shop.flush();
            shop.abortTransaction();
        }
        cluster.await()
                .until(
                        "retention has deleted all",
                        () -> cluster.allRecords("fleeting").isEmpty());
        assertThat(shipped.check().happenedOnceFor("fleeting").isValid()).isTrue();

        shipped.add("cancelled");
        assertThatThrownBy(() -> shipped.check().happenedOnceFor("fleeting"))
                .isInstanceOf(CheckFailedError.class)
                .hasMessageContaining("aborted-effect");
    }

    @Test
    void aRecordThatCompactionHasReplacedNeedsNoEffectButMayHaveOne() {
        Effects<String> shown = cluster.effects("shown");
        send("prices", "coat", "price-0");
        int[] count = {0};
        cluster.await().until("compaction has removed the first price", () -> {
            String price = "price-" + ++count[0];
            send("prices", "coat", price);
            return cluster.records("prices").get(0).offset() > 0;
        });
        shown.add("price-0"); // a consumer can get a record before compaction removes it
        cluster.records("prices").forEach(price -> shown.add(price.valueText().orElseThrow()));

        assertThat(shown.check().atLeastOnce("prices").isValid()).isTrue();
    }

    @Test
    void differentRecordsWithOneNameLeaveTheResultUnknownUntilTheTestNamesThem() {
        Effects<String> paid = cluster.effects("paid");
        send("orders", "ann", "10");
        send("orders", "ann", "20");

        for (int effects = 1; effects <= 2; effects++) {
            paid.add("ann");
            assertThatThrownBy(() -> paid.check().happenedOnceFor("orders"))
                    .isInstanceOf(TestkitException.class)
                    .hasMessageContainingAll("different records have this name", "namedBy");
        }
        assertThat(paid.check()
                        .namedBy(CommittedRecord::keyText)
                        .atLeastOnce("orders")
                        .isValid())
                .isTrue();
    }

    @Test
    void equalValuesOfDifferentKeysAreDifferentRecordsButACopyIsNot() {
        Effects<String> paid = cluster.effects("paid");
        send("orders", "ann", "10");
        send("orders", "ann", "10");
        paid.add("10");
        assertThat(paid.check().happenedOnceFor("orders").isValid()).isTrue();

        send("orders", "bob", "10");
        assertThatThrownBy(() -> paid.check().happenedOnceFor("orders")).isInstanceOf(TestkitException.class);
    }

    @Test
    void binaryKeysAreComparedAsBytes() {
        Effects<String> shipped = cluster.effects("shipped");
        send("orders", bytes(200), bytes("a"));
        send("orders", bytes(201), bytes("b"));
        send("orders", null, bytes("c"));
        send("orders", new byte[0], bytes("d"));
        List.of("d", "c", "b", "a").forEach(shipped::add);
        assertThat(shipped.check().inOrderPerKey("orders").isValid()).isTrue();

        send("orders", bytes(200), bytes("e"));
        send("orders", bytes(200), bytes("f"));
        List.of("f", "e").forEach(shipped::add);
        assertThatThrownBy(() -> shipped.check().inOrderPerKey("orders")).isInstanceOf(CheckFailedError.class);
    }

    @Test
    void checksThatNeverRanFailWhenTheClusterCloses() {
        Effects<String> shipped = cluster.effects("shipped");
        shipped.check().atLeastOnce("orders");
        shipped.check().namedBy(record -> Optional.of("order"));

        assertThatThrownBy(cluster::close)
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll("check() of the effects shipped", "happenedOnceFor");
    }

    @Test
    void theStrictFormFailsOnADuplicateThatKafkaAllows() {
        CommandLoop commands = new CommandLoop(AllCommands.of(cluster));
        assertThatThrownBy(cluster.history()::requireNoFindings).isInstanceOf(IllegalStateException.class);
        cluster.history().start();
        assertThat(commands.obey("check-strictly").line()).startsWith("ok ");

        try (Fault lost =
                        cluster.faults().onEveryBroker().request(PRODUCE).once().serveAndReset();
                KafkaProducer<byte[], byte[]> shop = producer(Map.of("enable.idempotence", "false"))) {
            shop.send(new ProducerRecord<>("orders", bytes("a coat")));
            shop.flush();
            assertThat(lost.timesFired()).isOne();
        }

        assertThat(cluster.check().isValid()).isTrue();
        assertThatThrownBy(cluster.history()::requireNoFindings)
                .isInstanceOf(AssertionError.class)
                .hasMessageStartingWith("duplicate-batch: ");
        assertThat(commands.obey("check-strictly").line()).startsWith("error duplicate-batch: ");
    }
}
