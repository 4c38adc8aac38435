package io.embeddedcluster;

import static io.embeddedcluster.fault.KafkaRequest.OFFSET_COMMIT;
import static io.embeddedcluster.fault.KafkaRequest.PRODUCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.history.Finding;
import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.history.Operation;
import io.embeddedcluster.internal.effect.MessageStory;
import io.embeddedcluster.internal.engine.Builders;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.world.ClusterStateException;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.EffectsCheck;
import io.embeddedcluster.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Brokers record what Kafka's own clients do. */
@Timeout(120)
class HistoryTest {

    private static final Duration POLL = Duration.ofMillis(50);

    private static ClusterBuilder recorded() {
        return Cluster.builder().topic("orders", 1).history(true);
    }

    private static KafkaProducer<String, String> producer(Cluster cluster, String... configs) {
        return new KafkaProducer<>(properties(cluster, configs), new StringSerializer(), new StringSerializer());
    }

    private static KafkaConsumer<String, String> consumer(Cluster cluster, String... configs) {
        Properties properties = properties(cluster, configs);
        properties.putIfAbsent("auto.offset.reset", "earliest");
        properties.putAll(Map.of("group.id", "shipping", "enable.auto.commit", "false"));
        KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(properties, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of("orders"));
        return consumer;
    }

    private static Properties properties(Cluster cluster, String... configs) {
        Properties properties = cluster.clientProperties();
        Stream.of(configs)
                .map(config -> config.split("=", 2))
                .forEach(config -> properties.setProperty(config[0], config[1]));
        return properties;
    }

    private static void send(Cluster cluster, String... orders) {
        try (KafkaProducer<String, String> shop = producer(cluster, "client.id=shop", "linger.ms=1000")) {
            Stream.of(orders).forEach(order -> shop.send(new ProducerRecord<>("orders", order)));
        }
    }

    private static List<String> take(KafkaConsumer<String, String> consumer, int count) {
        List<String> orders = new ArrayList<>();
        while (orders.size() < count) {
            consumer.poll(POLL).forEach(order -> orders.add(order.value()));
        }
        return orders;
    }

    private static List<String> lines(Cluster cluster) {
        return cluster.history().operations().stream()
                .map(each -> String.join(
                        " ",
                        each.client(),
                        each.function(),
                        each.subject(),
                        each.outcome().name(),
                        each.detail().replaceAll("member=\\S*", "member")))
                .toList();
    }

    /** The history keeps no copy of the large batch. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2_000})
    void pageFollowsEachRecordFromItsSendToTheCommit(int length) {
        try (Cluster cluster = recorded().start();
                KafkaConsumer<String, String> consumer = consumer(cluster)) {
            send(cluster, "a coat", "a hat", "x".repeat(length));
            take(consumer, 3);
            for (int count = 0; count < 2; count++) {
                consumer.commitSync(Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(1)));
            }

            assertThat(ClusterParts.of(cluster).engine().sources().orElseThrow().stories())
                    .extracting(story -> story.contents() + " "
                            + story.steps().stream()
                                    .map(MessageStory.Step::action)
                                    .toList())
                    .hasSize(3)
                    .startsWith(
                            "[a coat] [sent to orders, fetched from orders, commit past it by group shipping]",
                            "[a hat] [sent to orders, fetched from orders]");
        }
    }

    @Test
    void commitWithoutAnAnswerConfirmsItsRecords() {
        try (Cluster cluster = recorded().start();
                KafkaConsumer<String, String> consumer = consumer(cluster)) {
            send(cluster, "a coat");
            take(consumer, 1);
            Fault lostAnswer = cluster.faults()
                    .onEveryBroker()
                    .request(OFFSET_COMMIT)
                    .once()
                    .loseAnswer();
            consumer.commitSync();

            assertThat(lostAnswer.timesFired()).isOne();
            assertThat(ClusterParts.of(cluster)
                            .engine()
                            .sources()
                            .orElseThrow()
                            .stories()
                            .get(0)
                            .steps())
                    .filteredOn(step -> step.action().endsWith("without an answer"))
                    .extracting(MessageStory.Step::stage)
                    .containsExactly(MessageStory.Stage.CONFIRMED);
        }
    }

    @Test
    void consumerThatJoinsAgainAtTheEndPassesItsUncommittedRecord() {
        try (Cluster cluster = recorded().start();
                World world = World.of(cluster);
                KafkaConsumer<String, String> consumer = consumer(cluster, "auto.offset.reset=latest")) {
            Effects<String> shipped = world.effects("shipped");
            pollUntilFetch(cluster, consumer, 1);
            send(cluster, "a coat");
            take(consumer, 1);
            consumer.unsubscribe();
            consumer.subscribe(List.of("orders"));
            pollUntilFetch(cluster, consumer, 3);

            assertThatThrownBy(() -> shipped.check().atLeastOnce("orders"))
                    .hasMessageContaining("the next owner of the partition did not get it")
                    .hasMessageContaining("auto.offset.reset=latest");
        }
    }

    private static void pollUntilFetch(Cluster cluster, KafkaConsumer<String, String> consumer, int number) {
        cluster.await().until("the history has fetch " + number, () -> {
            consumer.poll(POLL);
            return cluster.history().operations().stream()
                            .filter(each -> each.function().equals("fetch"))
                            .count()
                    >= number;
        });
    }

    @Test
    void recordOfAnAbortedTransactionIsNotStored() {
        try (Cluster cluster = recorded().start();
                KafkaProducer<String, String> shop = producer(cluster, "transactional.id=shop")) {
            shop.initTransactions();
            shop.beginTransaction();
            shop.send(new ProducerRecord<>("orders", "a coat"));
            shop.flush();
            shop.abortTransaction();
            shop.beginTransaction();
            shop.send(new ProducerRecord<>("orders", "a hat"));
            shop.flush();

            assertThat(ClusterParts.of(cluster).engine().sources().orElseThrow().stories())
                    .filteredOn(story -> story.contents().contains("a coat"))
                    .extracting(story ->
                            story.isStored() + " " + story.steps().get(0).action())
                    .contains("false sent to orders in a transaction that was aborted");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        enable.idempotence=false | without idempotence
        enable.idempotence=true  | sequence number 0 of an idempotent producer, without a transaction
        """)
    void storyNamesTheProtectionOfARecord(String setting, String protection) {
        try (Cluster cluster = recorded().start();
                KafkaProducer<String, String> shop = producer(cluster, setting)) {
            shop.send(new ProducerRecord<>("orders", "a coat"));
            shop.flush();

            assertThat(ClusterParts.of(cluster).engine().sources().orElseThrow().stories())
                    .extracting(story -> story.steps().get(0).detail())
                    .anyMatch(detail -> detail.endsWith("; offset 0 of orders-0; " + protection));
        }
    }

    @Test
    void lossOfTheOnlyReplicaNamesItsSetting() {
        try (Cluster cluster = recorded().brokers(1).start()) {
            send(cluster, "a coat");
            cluster.broker(1).powerLoss();
            cluster.broker(1).start();
            cluster.await().isRecovered();

            assertThat(cluster.history().findings())
                    .filteredOn(finding -> finding.name().equals("lost-write"))
                    .singleElement()
                    .asString()
                    .contains("min.insync.replicas lets one replica alone acknowledge");
        }
    }

    @Test
    void nothingIsRecordedUnlessTheTestAsksForIt() {
        try (Cluster cluster = Cluster.builder().topic("orders", 1).start()) {
            send(cluster, "1");
            assertThat(cluster.history().isRecording()).isFalse();
            assertThat(lines(cluster)).isEmpty();

            cluster.history().start();
            send(cluster, "2", "3");
            assertThat(lines(cluster)).containsExactly("shop produce orders-0 OK records=2 offset=1 acks=all");

            cluster.history().clear();
            assertThat(lines(cluster)).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void theHistoryShowsTheLifeOfAConsumer(String protocol) {
        try (Cluster cluster = recorded().start()) {
            send(cluster, "1", "2");
            try (KafkaConsumer<String, String> consumer =
                    consumer(cluster, "client.id=a", "group.protocol=" + protocol)) {
                take(consumer, 2);
                consumer.commitSync();
            }

            assertThat(String.join("\n", lines(cluster)))
                    .containsSubsequence(
                            "a join shipping OK",
                            "a assign shipping OK",
                            "partitions=orders-0",
                            "a read-offset orders-0 OK group=shipping offset=-1",
                            "a fetch orders-0 OK offset=0 end=2 isolation=read_uncommitted",
                            "a commit orders-0 OK group=shipping offset=2",
                            "a leave shipping OK");
            assertThat(cluster.history().findings()).isEmpty();
        }
    }

    @Test
    void aBatchWithoutAnAnswerHasAnUnknownOutcome() throws Exception {
        try (Cluster cluster = recorded().start();
                KafkaProducer<String, String> shop = producer(cluster, "client.id=shop", "enable.idempotence=false")) {
            Fault lostAnswer =
                    cluster.faults().onEveryBroker().request(PRODUCE).once().loseAnswer();
            shop.send(new ProducerRecord<>("orders", "a coat")).get();

            assertThat(lostAnswer.timesFired()).isOne();
            assertThat(lines(cluster))
                    .containsExactly(
                            "shop produce orders-0 INFO records=1 offset=0 acks=all",
                            "shop produce orders-0 OK records=1 offset=1 acks=all");
            assertThat(cluster.check().summary()).endsWith("the history shows what Kafka allows: duplicate-batch");
            assertThat(cluster.history().findings().get(0).causes())
                    .extracting(JournalEntry::kind)
                    .contains("fault", "fault-fired");
        }
    }

    @Test
    void theHistoryKeepsItsOrderIfAClockJumps() {
        try (Cluster cluster = recorded().start()) {
            send(cluster, "1");
            cluster.faults().clock(cluster.broker(1)).behind(Duration.ofHours(1));
            send(cluster, "2");

            assertThat(lines(cluster)).hasSize(2).last().asString().contains("offset=1");
            assertThat(cluster.history().findings()).isEmpty();
        }
    }

    @Test
    void anOrderThatIsShippedTwiceIsNamedWithTheRebalance() {
        try (Cluster cluster = recorded().start();
                World world = World.of(cluster)) {
            Effects<String> shipped = world.effects("shipped");
            send(cluster, "order-7");
            try (KafkaConsumer<String, String> a = consumer(cluster, "client.id=a")) {
                take(a, 1).forEach(shipped::add);
            }
            assertThat(shipped.check().happenedOnceFor("orders").summary()).isEqualTo("1 effects shipped for orders");
            try (KafkaConsumer<String, String> b = consumer(cluster, "client.id=b")) {
                take(b, 1).forEach(world.effects("shipped")::add);
            }

            assertThat(shipped.count()).isEqualTo(2);
            shipped.check().atLeastOnce("orders");
            assertThatThrownBy(() -> shipped.check().happenedOnceFor("orders"))
                    .isInstanceOf(CheckFailedError.class)
                    .message()
                    .startsWith("doubled-effect: \"order-7\" was shipped twice")
                    .containsSubsequence(
                            "a fetched", "before it had committed", "so consumer b", "member-left", "group-rebalanced");
            assertThat(cluster.history().findings())
                    .extracting(Finding::name)
                    .containsExactly("doubled-effect", "redelivered-records");
            cluster.check();
        }
    }

    @Test
    void anAbortedOrderIsShippedOnlyByAConsumerThatReadsUncommitted() {
        try (Cluster cluster = recorded().start();
                World world = World.of(cluster);
                KafkaProducer<String, String> shop = producer(cluster, "client.id=shop", "transactional.id=shop");
                KafkaConsumer<String, String> careful = consumer(cluster, "isolation.level=read_committed")) {
            shop.initTransactions();
            for (String order : List.of("aborted", "committed")) {
                shop.beginTransaction();
                shop.send(new ProducerRecord<>("orders", order));
                shop.sendOffsetsToTransaction(
                        Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(0)), careful.groupMetadata());
                shop.flush();
                (order.equals("aborted") ? (Runnable) shop::abortTransaction : (Runnable) shop::commitTransaction)
                        .run();
            }
            Effects<String> billed = world.effects("billed");
            take(careful, 1).forEach(billed::add);
            careful.unsubscribe();

            billed.check().happenedOnceFor("orders");
            assertThat(cluster.history().findings()).isEmpty();
            assertThat(lines(cluster))
                    .contains(
                            "shop end-transaction shop OK result=abort",
                            "shop commit orders-0 OK group=shipping offset=0");

            Effects<String> shipped = world.effects("shipped");
            try (KafkaConsumer<String, String> careless = consumer(cluster, "client.id=careless")) {
                take(careless, 2).forEach(shipped::add);
            }
            assertThatThrownBy(() -> shipped.check().atLeastOnce("orders"))
                    .hasMessageStartingWith("aborted-effect: \"aborted\" was shipped")
                    .hasMessageContaining(
                            "consumer careless fetched offset 0 of orders-0 with isolation.level=read_uncommitted");
        }
    }

    @Test
    void aTestCanNameTheEffectOfEachRecord() {
        try (Cluster cluster = recorded().start();
                World world = World.of(cluster)) {
            send(cluster, "order 1", "advertisement", "order 2");
            Effects<Long> shipped = world.effects("shipped");
            shipped.add(1L);
            EffectsCheck<Long> byNumber = shipped.check()
                    .namedBy(record -> record.field("value")
                            .filter(text -> text.startsWith("order"))
                            .map(text -> Long.valueOf(text.substring(6))));

            assertThatThrownBy(() -> shipped.check().happenedOnceFor("orders"))
                    .isInstanceOf(ClusterStateException.class)
                    .hasMessageContainingAll(
                            "the result of the check is unknown", "no record of orders has this name", "namedBy");
            assertThatThrownBy(() -> byNumber.happenedOnceFor("orders"))
                    .hasMessageStartingWith("missing-effect: \"2\" was never shipped");
            shipped.add(2L);
            byNumber.happenedOnceFor("orders");
        }
    }

    @Test
    void wrongUseGetsAClearError() {
        try (Cluster cluster =
                        recorded().brokers(2).topic(TopicSpec.of("alone", 1, 1)).start();
                World world = World.of(cluster)) {
            Effects<String> shipped = world.effects("shipped");

            assertThatThrownBy(() -> world.effects(" ")).hasMessageContaining("expected: a word such as shipped");
            assertThatThrownBy(() -> shipped.check().atLeastOnce("order"))
                    .hasMessageStartingWith("0 clusters have [order] ");
            assertThatThrownBy(() -> Builders.withDefaultSettings(recorded(), Map.of("embeddedcluster.history", "yes"))
                            .start())
                    .hasMessage("embeddedcluster.history: \"yes\" (expected: true or false)");
            assertThatThrownBy(() -> recorded().engine("existing").start())
                    .hasMessageContaining("only the engine embedded records a history");

            cluster.leaderOf("alone", 0).kill();
            assertThatThrownBy(() -> shipped.check().atLeastOnce("alone"))
                    .hasMessageContaining("unknown: alone-0 has no running leader");
        }
    }

    static Stream<String> protocols() {
        return IntStream.range(0, Integer.getInteger("history.runs", 2))
                .mapToObj(run -> run % 2 == 0 ? "classic" : "consumer");
    }

    /** {@code -Dhistory.runs=200} runs this test with more random seeds. */
    @ParameterizedTest
    @MethodSource("protocols")
    void aCorrectApplicationShowsNoBrokenPromiseUnderFaults(String protocol) {
        try (Cluster cluster = Cluster.builder()
                        .brokers(3)
                        .quorum(3)
                        .topic("orders", 3)
                        .history(true)
                        .start();
                World world = World.of(cluster)) {
            shipUnderFaults(cluster, world.effects("shipped"), protocol);
        }
    }

    private static void shipUnderFaults(Cluster cluster, Effects<String> shipped, String protocol) {
        Set<String> waiting = new HashSet<>();
        try (KafkaProducer<String, String> shop = producer(cluster, "linger.ms=0", "request.timeout.ms=1000");
                KafkaConsumer<String, String> a =
                        consumer(cluster, "group.protocol=" + protocol, "request.timeout.ms=1000");
                KafkaConsumer<String, String> b =
                        consumer(cluster, "group.protocol=" + protocol, "request.timeout.ms=1000")) {
            Runnable work = () -> Stream.of(a, b).forEach(consumer -> {
                consumer.poll(Duration.ofMillis(5)).forEach(order -> {
                    shipped.add(order.value());
                    waiting.remove(order.value());
                });
                consumer.commitAsync();
            });
            try (Fault faults = cluster.faults()
                    .schedule(cluster.seed())
                    .every(Duration.ofMillis(100))
                    .start()) {
                for (int i = 0; faults.timesFired() < 3; i++) {
                    waiting.add("order " + i);
                    shop.send(new ProducerRecord<>("orders", "customer " + i % 7, "order " + i));
                    work.run();
                }
            }
            shop.flush();
            while (!waiting.isEmpty()) {
                work.run();
            }
        }
        assertThat(cluster.history().operations())
                .as(cluster.toString())
                .extracting(Operation::function)
                .contains("produce", "fetch", "assign", "effect");
        cluster.check();
        shipped.check().atLeastOnce("orders");
        shipped.check().inOrderPerKey("orders");
    }
}
