package io.embeddedcluster;

import static io.embeddedcluster.fault.KafkaRequest.PRODUCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fixture.AllCommands;
import io.embeddedcluster.internal.command.CommandLoop;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.world.ClusterStateException;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.World;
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
    private final World world = World.of(cluster);

    @AfterEach
    void close() {
        world.close();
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
    void theWorkOfAnEarlierTestNeitherPassesNorFailsTheNextTest() {
        Effects<String> shipped = world.effects("shipped");
        send("orders", "ann", "order-1");
        shipped.add("order-1");
        shipped.add("order-1");
        ClusterParts.of(cluster).engine().forgetEarlierTests();

        assertThatThrownBy(() -> shipped.check().atLeastOnce("orders")).hasMessageContaining("has compared nothing");

        send("orders", "ann", "order-2");
        shipped.add("order-2");
        assertThat(shipped.check().happenedOnceFor("orders").isValid()).isTrue();

        send("orders", "ann", "order-1");
        shipped.add("order-1");
        assertThatThrownBy(() -> shipped.check().happenedOnceFor("orders")).hasMessageContaining("order-1");
    }

    @Test
    void aRecordThatRetentionHasDeletedStillNeedsItsEffect() {
        Effects<String> shipped = world.effects("shipped");
        sendOrdersThatRetentionDeletes();
        shipped.add("order-2");

        assertThatThrownBy(() -> shipped.check().atLeastOnce("fleeting"))
                .isInstanceOf(CheckFailedError.class)
                .hasMessageContainingAll("\"order-1\" was never shipped", "\"order-3\" was never", "was deleted")
                .hasMessageNotContaining("order-2");
    }

    @Test
    void aFastApplicationPassesAfterRetentionUnlessItShipsTwice() {
        Effects<String> shipped = world.effects("shipped");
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

        assertThatThrownBy(() -> world.effects("shipped").check().atLeastOnce("fleeting"))
                .isInstanceOf(ClusterStateException.class)
                .hasMessageContaining("written before the history began");
    }

    @Test
    void aDeletedRecordOfAnAbortedTransactionMustHaveNoEffect() {
        Effects<String> shipped = world.effects("shipped");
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
        Effects<String> shown = world.effects("shown");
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
        Effects<String> paid = world.effects("paid");
        send("orders", "ann", "10");
        send("orders", "ann", "20");

        for (int effects = 1; effects <= 2; effects++) {
            paid.add("ann");
            assertThatThrownBy(() -> paid.check().happenedOnceFor("orders"))
                    .isInstanceOf(ClusterStateException.class)
                    .hasMessageContainingAll("different records have this name", "namedBy");
        }
        assertThat(paid.check()
                        .namedBy(record -> record.field("key"))
                        .atLeastOnce("orders")
                        .isValid())
                .isTrue();
    }

    @Test
    void equalValuesOfDifferentKeysAreDifferentRecords() {
        Effects<String> paid = world.effects("paid");
        send("orders", "ann", "10");
        send("orders", "bob", "10");
        paid.add("10");

        assertThatThrownBy(() -> paid.check().happenedOnceFor("orders")).isInstanceOf(ClusterStateException.class);
    }

    private Effects<String> effects(String list, String... values) {
        Effects<String> effects = world.effects(list);
        List.of(values).forEach(effects::add);
        return effects;
    }

    private void switchLamp(Runnable meanwhile) {
        cluster.history().start();
        try (KafkaProducer<byte[], byte[]> remote = producer(Map.of())) {
            for (String state : List.of("ON", "OFF", "ON")) {
                remote.send(new ProducerRecord<>("orders", bytes("lamp"), bytes(state)));
                remote.flush();
                meanwhile.run();
            }
        }
    }

    @Test
    void equalRecordsOfOneProducerNeedOneEffectEach() {
        switchLamp(() -> {});

        effects("switched", "ON", "OFF", "ON").check().happenedOnceFor("orders");
        effects("switched").check().inOrderPerKey("orders");
        assertThatThrownBy(() -> effects("lost", "ON", "OFF").check().atLeastOnce("orders"))
                .hasMessageStartingWith("missing-effect: \"ON\" was lost only once, but it has 2 separate causes");
        assertThatThrownBy(() ->
                        effects("doubled", "ON", "OFF", "ON", "ON").check().happenedOnceFor("orders"))
                .hasMessageStartingWith("doubled-effect");
        assertThatThrownBy(() -> effects("swapped", "ON", "ON", "OFF").check().inOrderPerKey("orders"))
                .hasMessageStartingWith("reordered-effect");
        assertThatThrownBy(() -> effects("late", "OFF", "ON").check().inOrderPerKey("orders"))
                .isInstanceOf(ClusterStateException.class);
        effects("named", "ON", "OFF")
                .check()
                .namedBy(record -> record.field("value"))
                .happenedOnceFor("orders");
    }

    @Test
    void equalRecordsWithAFaultBetweenThemLeaveTheResultUnknown() {
        switchLamp(() -> cluster.faults()
                .onEveryBroker()
                .request(PRODUCE)
                .once()
                .loseAnswer()
                .mayNotFire()
                .close());

        effects("switched", "ON", "OFF", "ON").check().atLeastOnce("orders");
        assertThatThrownBy(() -> effects("switched").check().happenedOnceFor("orders"))
                .isInstanceOf(ClusterStateException.class)
                .hasMessageContainingAll("2 equal causes", "namedBy");
        assertThatThrownBy(() -> effects("lost", "ON", "OFF").check().atLeastOnce("orders"))
                .isInstanceOf(ClusterStateException.class);
    }

    @Test
    void equalRecordsOfTwoProducersLeaveTheResultUnknown() {
        Effects<String> paid = effects("paid", "10");
        send("orders", "ann", "10");
        send("orders", "ann", "10");

        assertThatThrownBy(() -> paid.check().happenedOnceFor("orders")).isInstanceOf(ClusterStateException.class);
    }

    @Test
    void equalEffectsOfAListOfCausesNeedOneEffectEach() {
        Effects<String> asked = effects("asked", "ON", "OFF", "ON");

        effects("switched", "ON", "OFF", "ON").check().happenedOnceFor(asked);
        assertThatThrownBy(() -> effects("lost", "ON", "OFF").check().atLeastOnce(asked))
                .hasMessageStartingWith("missing-effect");
        assertThatThrownBy(() -> effects("dark", "ON", "ON").check().atLeastOnce(asked))
                .hasMessageStartingWith("missing-effect: \"OFF\" was never dark\n");
    }

    @Test
    void checkOfAnEmptyTopicFails() {
        Effects<String> billed = effects("billed");

        assertThatThrownBy(() -> billed.check().atLeastOnce("orders")).hasMessageContaining("no record of orders");
        assertThatThrownBy(() -> billed.check().happenedOnceFor("orders")).hasMessageContaining("compared nothing");
        assertThatThrownBy(() -> billed.check().inOrderPerKey("orders")).hasMessageContaining("compared nothing");
        assertThatThrownBy(() -> billed.check().atLeastOnce("odrers")).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void checkOfTheOrderFailsWithoutTwoRecordsOfOneKey() {
        send("orders", null, bytes("order-1"));
        send("orders", null, bytes("order-2"));
        send("orders", "ann", "order-3");
        send("orders", "bob", "order-4");
        Effects<String> reversed = effects("shipped", "order-4", "order-3", "order-2", "order-1");

        assertThatThrownBy(() -> reversed.check().inOrderPerKey("orders"))
                .hasMessageContainingAll("compared nothing", "records without a key");
    }

    @Test
    void checkFailsIfItsNamesLeaveOutAllRecords() {
        send("orders", "ann", "order-1");

        assertThatThrownBy(() -> effects("shipped")
                        .check()
                        .namedBy(record -> Optional.empty())
                        .atLeastOnce("orders"))
                .hasMessageContaining("compared nothing");
    }

    @Test
    void checkWithAnEmptyListOfCausesFails() {
        effects("accepted", "a coat");

        assertThatThrownBy(() -> effects("refunded").check().happenedOnceFor(effects("cancelled")))
                .hasMessageContaining("compared nothing");
        assertThatThrownBy(() -> effects("shipped").check().happenedOnceFor(effects("acepted")))
                .isInstanceOf(ClusterStateException.class)
                .hasMessageContaining("the list \"acepted\" is empty");
        assertThatThrownBy(() -> effects("shipped", "a coat").check().happenedOnceFor(effects("taken")))
                .isInstanceOf(ClusterStateException.class)
                .hasMessageContaining("the list \"taken\" is empty");
    }

    @Test
    void equalBytesAreEqualEffects() {
        Effects<byte[]> shipped = world.effects("shipped");
        send("orders", null, bytes(200));
        shipped.add(bytes(200));
        shipped.check().happenedOnceFor("orders");
        shipped.check().namedBy(record -> Optional.of(bytes(200))).happenedOnceFor("orders");

        shipped.add(bytes(200));
        assertThatThrownBy(() -> shipped.check().happenedOnceFor("orders")).hasMessageStartingWith("doubled-effect");
    }

    @Test
    void equalBytesInCollectionsAreEqualEffects() {
        Effects<List<byte[]>> sent = world.effects("sent");
        Effects<List<byte[]>> received = world.effects("received");
        sent.add(List.of(bytes("ann"), bytes("a coat")));
        received.add(List.of(bytes("ann"), bytes("a coat")));
        received.check().happenedOnceFor(sent);

        sent.add(List.of(bytes("ann"), bytes("a hat")));
        assertThatThrownBy(() -> received.check().happenedOnceFor(sent))
                .hasMessageStartingWith("missing-effect: \"[ann, a hat]\" was never received");
    }

    @Test
    void effectsWhoseTextsHideTheirBytesLeaveTheResultUnknown() {
        Effects<Map<String, byte[]>> sent = world.effects("sent");
        Effects<Map<String, byte[]>> received = world.effects("received");
        sent.add(Map.of("body", bytes("a coat")));
        assertThatThrownBy(() -> received.check().happenedOnceFor(sent)).hasMessageStartingWith("missing-effect");

        received.add(Map.of("body", bytes("a coat")));
        assertThatThrownBy(() -> received.check().happenedOnceFor(sent))
                .isInstanceOf(ClusterStateException.class)
                .hasMessageContaining("needs a toString()");
    }

    @Test
    void recordsWithoutAKeyKeepNoOrder() {
        send("orders", null, bytes("a coat"));
        send("orders", null, bytes("a hat"));
        send("orders", "ann", "a left glove");
        send("orders", "ann", "a right glove");

        assertThat(effects("shipped", "a hat", "a coat", "a left glove", "a right glove")
                        .check()
                        .inOrderPerKey("orders")
                        .isValid())
                .isTrue();
    }

    @Test
    void theSameRecordInTheNextTransactionIsNoDuplicate() {
        Effects<String> shipped = effects("shipped", "a coat");
        ProducerRecord<byte[], byte[]> order =
                new ProducerRecord<>("orders", 0, System.currentTimeMillis(), null, bytes("a coat"));
        try (KafkaProducer<byte[], byte[]> shop = producer(Map.of("transactional.id", "shop"))) {
            shop.initTransactions();
            shop.beginTransaction();
            shop.send(order);
            shop.flush();
            shop.abortTransaction();
            shop.beginTransaction();
            shop.send(order);
            shop.commitTransaction();
        }
        cluster.await()
                .until("the record is visible", () -> cluster.records("orders").size() == 1);

        cluster.history().requireNoFindings();
        shipped.check().happenedOnceFor("orders");
    }

    @Test
    void aRecordOfATopicThatWasCreatedAgainStillNeedsItsEffect() {
        Effects<String> shipped = effects("shipped", "a hat");
        send("orders", "ann", "a coat");
        cluster.deleteTopic("orders");
        cluster.createTopic(TopicSpec.of("orders", 1, 1));
        send("orders", "ann", "a hat");

        assertThatThrownBy(() -> shipped.check().atLeastOnce("orders"))
                .hasMessageContainingAll("\"a coat\" was never shipped", "the topic was deleted");
        shipped.add("a coat");
        shipped.check().happenedOnceFor("orders");
    }

    @Test
    void binaryKeysAreComparedAsBytes() {
        Effects<String> shipped = world.effects("shipped");
        send("orders", bytes(200), bytes("a"));
        send("orders", bytes(201), bytes("b"));
        send("orders", null, bytes("c"));
        send("orders", new byte[0], bytes("d"));
        List.of("d", "c", "b", "a").forEach(shipped::add);
        assertThatThrownBy(() -> shipped.check().inOrderPerKey("orders")).hasMessageContaining("no two records");

        send("orders", bytes(200), bytes("e"));
        send("orders", bytes(200), bytes("f"));
        List.of("f", "e").forEach(shipped::add);
        assertThatThrownBy(() -> shipped.check().inOrderPerKey("orders")).isInstanceOf(CheckFailedError.class);
    }

    @Test
    void checksThatNeverRanFailWhenTheClusterCloses() {
        Effects<String> shipped = world.effects("shipped");
        send("orders", "ann", "a coat");
        shipped.add("a coat");
        shipped.check().atLeastOnce("orders");
        shipped.check().namedBy(record -> Optional.of("order"));

        assertThatThrownBy(cluster::close)
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll("check() of the effects shipped", "happenedOnceFor");
    }

    @Test
    void theStrictFormFailsOnADuplicateThatKafkaAllowsUntilTheNextTest() {
        CommandLoop commands = new CommandLoop(AllCommands.of(cluster));
        assertThatThrownBy(cluster.history()::requireNoFindings).isInstanceOf(IllegalStateException.class);
        cluster.history().start();
        assertThat(commands.obey("check-strictly").line()).startsWith("error the check has compared nothing");

        try (Fault lost =
                        cluster.faults().onEveryBroker().request(PRODUCE).once().loseAnswer();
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

        assertThatThrownBy(() -> effects("shipped").check().atLeastOnce("orders"))
                .isInstanceOf(CheckFailedError.class);
        ClusterParts.of(cluster).engine().forgetEarlierTests();
        cluster.history().requireNoFindings();
    }
}
