package io.embeddedcluster.internal.launcher.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import io.embeddedcluster.Cluster;
import io.embeddedcluster.TopicSpec;
import io.embeddedcluster.fixture.AllCommands;
import io.embeddedcluster.fixture.ZooKeeperSession;
import io.embeddedcluster.internal.command.Answer;
import io.embeddedcluster.internal.command.CommandLoop;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterCommandsTest {

    private static final String TWO_SESSIONS = "ok 0x[0-9a-f]+=quorum-[123] 0x[0-9a-f]+=quorum-[123]";

    private static Cluster cluster;
    private static CommandLoop commands;

    @BeforeAll
    static void start() {
        cluster = Cluster.builder()
                .brokers(2)
                .quorum(3)
                .topic(TopicSpec.of("orders", 1, 2))
                .start();
        commands = new CommandLoop(AllCommands.of(cluster));
    }

    @AfterAll
    static void close() {
        cluster.close();
    }

    @AfterEach
    void restore() {
        cluster.faults().heal();
        cluster.brokers().stream().filter(broker -> !broker.isRunning()).forEach(broker -> broker.start());
        cluster.await().topic("orders").isFullyInSync();
    }

    private static String answer(String line) {
        Answer answer = commands.obey(line);
        assertThat(answer.line()).doesNotContain("\n");
        return answer.line();
    }

    private static JsonElement json(String line) {
        String answer = answer(line);
        assertThat(answer).startsWith("ok ");
        return JsonParser.parseString(answer.substring("ok ".length()));
    }

    @Test
    void statusNamesEachNode() {
        assertThat(answer("status"))
                .isEqualTo("ok broker-1=up broker-2=up quorum-1=up quorum-2=up quorum-3=up faults=0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"kill", "power-loss", "shutdown"})
    void nodeEndsAndStartsAgain(String verb) {
        assertThat(answer(verb + " broker-1")).isEqualTo("ok");
        assertThat(answer("status")).contains("broker-1=down");
        assertThat(answer(verb + " broker-1")).startsWith("error broker-1 is down");
        assertThat(answer("start broker-1")).isEqualTo("ok");
        assertThat(answer("status")).contains("broker-1=up");
        assertThat(answer("start broker-1")).startsWith("error broker-1 is running");
    }

    @Test
    void nodeIsPausedAndResumed() {
        assertThat(answer("pause quorum-2")).isEqualTo("ok");
        assertThat(answer("resume quorum-2")).isEqualTo("ok");
        assertThat(answer("resume quorum-2")).startsWith("error quorum-2");
    }

    @Test
    void rolesAreNamed() {
        assertThat(answer("leader orders 0")).matches("ok broker-[12]");
        assertThat(answer("controller")).matches("ok broker-[12]");
        assertThat(answer("quorum-leader")).matches("ok quorum-[123]");
    }

    /**
     * This client asks for a long timeout. The sessions of brokers are not used, because they can expire by themselves on a busy machine.
     */
    @Test
    void sessionsAreListedAndExpire() throws Exception {
        assertThat(answer("sessions")).matches(TWO_SESSIONS);
        try (ZooKeeperSession client = ZooKeeperSession.of(cluster)) {
            String id = "0x" + Long.toHexString(client.client().getSessionId());
            assertThat(answer("move " + id + " quorum-2")).isEqualTo("ok");
            assertThat(answer("sessions")).contains(id + "=quorum-2");
            // After the move, the client may still be connecting.
            cluster.await()
                    .until(
                            "the client is connected",
                            () -> answer("disconnect " + id).equals("ok"));
            assertThat(answer("hold " + id)).isEqualTo("ok");
            assertThat(answer("status")).endsWith("faults=1");
            assertThat(answer("expire " + id)).isEqualTo("ok");
            assertThat(answer("expire " + id)).startsWith("error session " + id + " is not open");
            cluster.faults().heal();
        }
    }

    @Test
    void checkPasses() {
        assertThat(answer("check")).startsWith("ok ");
    }

    @Test
    void aTopicIsShownAndWaitedFor() {
        assertThat(json("topic orders").getAsJsonObject().get("partitions").getAsJsonArray())
                .singleElement()
                .satisfies(partition -> assertThat(answer("leader orders 0"))
                        .isEqualTo("ok broker-" + partition.getAsJsonObject().get("leader")));
        assertThat(answer("await in-sync orders")).isEqualTo("ok");
        assertThat(answer("await leaders orders")).isEqualTo("ok");
        assertThat(answer("await quorum-leader")).isEqualTo("ok");
    }

    @Test
    void aProducedRecordIsAmongTheRecords() {
        cluster.createTopic(TopicSpec.of("coats", 1, 1));
        assertThat(answer("produce coats {\"size\":  \"XL\"}")).isEqualTo("ok coats-0@0");
        cluster.createTopic(TopicSpec.of("binary", 1, 1));
        try (KafkaProducer<byte[], byte[]> producer =
                new KafkaProducer<>(cluster.clientProperties(), new ByteArraySerializer(), new ByteArraySerializer())) {
            producer.send(new ProducerRecord<>("binary", 0, 17L, "é".getBytes(UTF_8), new byte[] {(byte) 0xff}));
            ProducerRecord<byte[], byte[]> second = new ProducerRecord<>("binary", 0, 18L, null, new byte[0]);
            second.headers().add("reason", "late".getBytes(UTF_8));
            producer.send(second);
        }

        assertThat(json("records coats").getAsJsonArray())
                .singleElement()
                .satisfies(
                        coat -> assertThat(coat.getAsJsonObject().get("value").getAsString())
                                .isEqualTo("{\"size\":  \"XL\"}"));
        assertThat(answer("records binary"))
                .isEqualTo(
                        "ok [{\"partition\":0,\"offset\":0,\"timestampMillis\":17,\"key\":\"é\",\"value\":{\"base64\":\"/w==\"},"
                                + "\"headers\":[],\"timestampType\":\"CREATE_TIME\",\"leaderEpoch\":0},"
                                + "{\"partition\":0,\"offset\":1,\"timestampMillis\":18,\"key\":null,\"value\":\"\","
                                + "\"headers\":[{\"key\":\"reason\",\"value\":\"late\"}],\"timestampType\":\"CREATE_TIME\",\"leaderEpoch\":0}]");
    }

    @Test
    void tooManyRecordsForOneLineAreRefused() {
        cluster.createTopic(TopicSpec.of("large", 1, 1));
        try (KafkaProducer<String, byte[]> producer =
                new KafkaProducer<>(cluster.clientProperties(), new StringSerializer(), new ByteArraySerializer())) {
            for (int i = 0; i < 20; i++) {
                producer.send(new ProducerRecord<>("large", new byte[900_000]));
            }
        }
        assertThat(answer("records large")).startsWith("error the 20 records of topic large are too long for one line");
    }

    @Test
    void theJournalIsShownAsJson() {
        answer("pause broker-2");
        answer("resume broker-2");

        assertThat(json("journal").getAsJsonArray()).anySatisfy(entry -> {
            assertThat(entry.getAsJsonObject().get("node").getAsString()).isEqualTo("broker-2");
            assertThat(entry.getAsJsonObject().get("kind").getAsString()).isEqualTo("pause");
        });
    }

    @Test
    void aGroupIsWaitedFor() {
        Properties properties = cluster.clientProperties();
        properties.setProperty("group.id", "billing");
        properties.setProperty("auto.offset.reset", "earliest");
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(properties, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("orders"));
            consumer.poll(Duration.ofSeconds(10));

            assertThat(answer("await members billing 1")).isEqualTo("ok");
            assertThat(answer("await stable billing")).isEqualTo("ok");
            consumer.commitSync();
            assertThat(answer("await no-lag billing")).isEqualTo("ok");
            assertThat(answer("coordinator billing")).matches("ok broker-[12]");
            assertThat(json("group billing").getAsJsonObject().get("state").getAsString())
                    .isEqualTo("Stable");
        }
    }

    @Test
    void aShareGroupIsWaitedFor() {
        Properties properties = cluster.clientProperties();
        properties.setProperty("group.id", "packing");
        cluster.createTopic(TopicSpec.of("parcels", 1, 2));
        try (KafkaShareConsumer<String, String> consumer =
                new KafkaShareConsumer<>(properties, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("parcels"));
            CompletableFuture<Integer> polled = CompletableFuture.supplyAsync(
                    () -> consumer.poll(Duration.ofSeconds(30)).count());

            assertThat(answer("await share-members packing 1")).isEqualTo("ok");
            assertThat(answer("await share-start-offsets packing")).isEqualTo("ok");
            assertThat(answer("produce parcels a coat")).startsWith("ok");
            assertThat(polled.join()).isOne();
            assertThat(answer("share-group packing"))
                    .contains("\"locks\":[{\"topic\":\"parcels\",\"partition\":0,\"firstOffset\":0,");
            consumer.commitSync();
            assertThat(answer("await share-no-lag packing")).isEqualTo("ok");
        }
    }

    @Test
    void helpListsTheCommands() {
        assertThat(answer("help")).contains("kill <node>", "split <node>... | <node>...", "quit");
    }

    @Test
    void theGuideListsThem() throws IOException {
        List<String> guide = Files.readAllLines(Path.of("..", "docs", "reference", "programs.md"));
        Stream.of(answer("help").substring("ok ".length()).split("; ", -1))
                .flatMap(ClusterCommandsTest::eachCondition)
                .forEach(usage -> assertThat(guide)
                        .as(usage)
                        .anyMatch(line -> line.startsWith("| `" + usage.replace("|", "\\|") + "` |")));
    }

    private static Stream<String> eachCondition(String usage) {
        String await = "await ";
        return usage.startsWith(await)
                ? Stream.of(usage.substring(await.length()).split(" \\| ", -1)).map(await::concat)
                : Stream.of(usage);
    }

    @Test
    void quitIsTheLast() {
        assertThat(commands.obey("quit")).isEqualTo(new Answer("ok", true));
        assertThat(commands.obey("status").isLast()).isFalse();
    }
}
