package io.embeddedcluster.parity.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.embeddedcluster.Broker;
import io.embeddedcluster.Cluster;
import io.embeddedcluster.SecurityProtocol;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Kafka's command-line tools work on our brokers. */
@Timeout(120)
class KafkaToolsTest {

    private static final String PACKAGE = "org.apache.kafka.tools.";

    private static final String TOPICS = PACKAGE + "TopicCommand";
    private static final String CONFIGS = PACKAGE + "ConfigCommand";
    private static final String GROUPS = PACKAGE + "consumer.group.ConsumerGroupCommand";
    private static final String SHARE_GROUPS = PACKAGE + "consumer.group.ShareGroupCommand";
    private static final String OFFSETS = PACKAGE + "GetOffsetShell";
    private static final String PRODUCER = PACKAGE + "ConsoleProducer";
    private static final String CONSUMER = PACKAGE + "consumer.ConsoleConsumer";
    private static final String TRANSACTIONS = PACKAGE + "TransactionsCommand";
    private static final String REASSIGNMENTS = PACKAGE + "reassign.ReassignPartitionsCommand";

    private static Cluster cluster;
    private static KafkaTools tools;

    @TempDir
    private Path directory;

    @BeforeAll
    static void start() throws Exception {
        cluster = Cluster.builder()
                .brokers(3)
                .quorum(1)
                .brokerConfig("auto.leader.rebalance.enable", "false") // a tool elects the leaders
                .start();
        tools = new KafkaTools(cluster.bootstrapServers());
    }

    @AfterAll
    static void close() throws IOException {
        tools.close();
        cluster.close();
    }

    private static void create(String topic, String more) {
        assertThat(tools.run(TOPICS, "--create --topic " + topic + more)).contains("Created topic " + topic + ".");
    }

    private static void produce(String topic, String lines) {
        tools.run(PRODUCER, "--topic " + topic, lines);
    }

    /** {@return the numbers that the consumer has printed, without other output of the tool} */
    private static String consume(int count, String topic, String group, String protocol) {
        String arguments = "--topic " + topic + " --group " + group + " --command-property group.protocol=" + protocol
                + " --command-property auto.offset.reset=earliest --isolation-level read_committed --timeout-ms 30000"
                + " --max-messages " + count;
        return tools.run(CONSUMER, arguments)
                .lines()
                .filter(line -> line.matches("\\d+"))
                .map(line -> line + "\n")
                .collect(Collectors.joining());
    }

    private static String numbers(int from, int to) {
        return IntStream.range(from, to).mapToObj(number -> number + "\n").collect(Collectors.joining());
    }

    /** {@return the name of a JSON file with this instruction for one partition} */
    private String aboutPartition(String topic, String what) throws IOException {
        String json = "{\"version\":1,\"partitions\":[{\"topic\":\"" + topic + "\",\"partition\":0," + what + "}]}";
        return Files.writeString(directory.resolve("partitions.json"), json).toString();
    }

    @Test
    void aclsAreAddedListedAndRemoved() throws Exception {
        String acls = PACKAGE + "AclCommand";
        try (Cluster guarded = Cluster.builder()
                        .security(SecurityProtocol.SASL_PLAINTEXT)
                        .user("admin", "boss")
                        .user("shop", "secret")
                        .acl("admin", "alter cluster")
                        .start();
                KafkaTools guardedTools = new KafkaTools(guarded.bootstrapServers())) {
            Path settings = directory.resolve("admin.properties");
            try (Writer file = Files.newBufferedWriter(settings)) {
                guarded.clientProperties("admin").store(file, null);
            }
            String login = "--command-config " + settings;

            guardedTools.run(acls, login + " --add --allow-principal User:shop --consumer --topic orders --group shop");
            assertThat(guarded.users().acls("shop"))
                    .containsExactly("describe topic orders", "read group shop", "read topic orders");
            assertThat(guardedTools.run(acls, login + " --list --group shop"))
                    .contains("principal=User:shop, host=*, operation=READ, permissionType=ALLOW");
            guardedTools.run(acls, login + " --remove --force --topic orders");
            assertThat(guarded.users().acls("shop")).containsExactly("read group shop");
        }
    }

    @Test
    void quotasAreSetShownAndRemoved() {
        String entity = "--entity-type users --entity-name shop --entity-type clients --entity-default";

        // The tool can ask a broker that does not know the change yet.
        tools.run(CONFIGS, entity + " --alter --add-config producer_byte_rate=1024,request_percentage=2.5");
        await().pollInSameThread()
                .untilAsserted(() -> assertThat(tools.run(CONFIGS, entity + " --describe"))
                        .contains(
                                "user-principal 'shop'",
                                "default client-id",
                                "producer_byte_rate=1024.0",
                                "request_percentage=2.5"));

        tools.run(CONFIGS, entity + " --alter --delete-config producer_byte_rate,request_percentage");
        await().pollInSameThread()
                .untilAsserted(() ->
                        assertThat(tools.run(CONFIGS, entity + " --describe")).doesNotContain("shop"));
    }

    @Test
    void topicsAndTheirConfigsAreLookedAfter() {
        create("orders", " --partitions 2 --replication-factor 3");

        tools.run(CONFIGS, "--entity-type topics --entity-name orders --alter --add-config retention.ms=3600000");
        tools.run(TOPICS, "--alter --topic orders --partitions 3");

        assertThat(tools.run(CONFIGS, "--entity-type topics --entity-name orders --describe"))
                .contains("retention.ms=3600000");
        assertThat(tools.run(TOPICS, "--describe --topic orders"))
                .contains("PartitionCount: 3", "ReplicationFactor: 3", "retention.ms=3600000");
        tools.run(TOPICS, "--delete --topic orders");
        assertThat(tools.run(TOPICS, "--list")).doesNotContain("orders");
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void aGroupReadsOnAndFromWhereItsOffsetsAreReset(String protocol) {
        String topic = "read-by-" + protocol;
        String group = protocol + "-readers";
        create(topic, "");
        produce(topic, numbers(0, 20));

        assertThat(consume(10, topic, group, protocol)).isEqualTo(numbers(0, 10));
        assertThat(consume(5, topic, group, protocol)).isEqualTo(numbers(10, 15));
        assertThat(tools.run(GROUPS, "--describe --group " + group))
                .containsPattern(group + " +" + topic + " +0 +15 +20 +5 ");

        tools.run(GROUPS, "--reset-offsets --to-offset 3 --execute --group " + group + " --topic " + topic);

        assertThat(consume(17, topic, group, protocol)).isEqualTo(numbers(3, 20));
        tools.run(GROUPS, "--delete --group " + group);
        assertThat(tools.run(GROUPS, "--list")).doesNotContain(group);
    }

    @Test
    void aShareGroupIsShownResetAndDeleted() {
        create("jobs", "");
        produce("jobs", numbers(0, 20));
        String reset = "--reset-offsets --execute --group workers --topic jobs --to-offset ";
        tools.run(SHARE_GROUPS, reset + 5);
        assertThat(tools.run(SHARE_GROUPS, "--describe --group workers")).containsPattern("workers +jobs +0 +5 +15");

        assertThat(tools.run(
                        PACKAGE + "consumer.ConsoleShareConsumer",
                        "--topic jobs --group workers --timeout-ms 30000 --max-messages 15"))
                .contains(numbers(5, 20));
        cluster.await().shareGroup("workers").isEmpty();
        cluster.await().shareGroup("workers").hasNoLag();
        assertThat(tools.run(SHARE_GROUPS, "--describe --group workers")).containsPattern("workers +jobs +0 +\\d+ +0");
        assertThat(tools.run(SHARE_GROUPS, "--describe --state --group workers"))
                .containsPattern("workers .* Empty +0");
        assertThat(tools.run(PACKAGE + "GroupsCommand", "--list")).containsPattern("workers +Share +share");

        assertThat(tools.run(SHARE_GROUPS, "--delete-offsets --group workers --topic jobs"))
                .containsPattern("jobs +Successful");
        tools.run(SHARE_GROUPS, "--delete --group workers");
        assertThat(tools.run(SHARE_GROUPS, "--list")).doesNotContain("workers");
    }

    @Test
    void recordsAreDeletedUpToAnOffset() throws IOException {
        create("events", "");
        produce("events", numbers(0, 20));
        assertThat(tools.run(OFFSETS, "--topic events")).contains("events:0:20");

        String deletion = aboutPartition("events", "\"offset\":7");
        assertThat(tools.run(PACKAGE + "DeleteRecordsCommand", "--offset-json-file " + deletion))
                .contains("partition: events-0\tlow_watermark: 7");

        assertThat(tools.run(OFFSETS, "--topic events --time earliest")).contains("events:0:7");
    }

    @Test
    void aPartitionMovesToOtherBrokersAndItsPreferredLeaderIsElected() throws IOException {
        create("moved", " --replica-assignment 1:2");
        produce("moved", numbers(0, 20));
        String plan = "--reassignment-json-file " + aboutPartition("moved", "\"replicas\":[3,2]");

        tools.run(REASSIGNMENTS, "--execute " + plan);

        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(tools.run(REASSIGNMENTS, "--verify " + plan))
                        .contains("Reassignment of partition moved-0 is completed."));
        assertThat(tools.run(PACKAGE + "LogDirsCommand", "--describe --broker-list 3 --topic-list moved"))
                .contains("moved-0");

        Broker preferred = cluster.broker(3);
        preferred.kill();
        cluster.await().leaderOf("moved", 0).isNot(preferred);
        preferred.start();
        cluster.await().topic("moved").isFullyInSync();
        tools.run(PACKAGE + "LeaderElectionCommand", "--election-type preferred --topic moved --partition 0");

        assertThat(cluster.leaderOf("moved", 0)).isEqualTo(preferred);
    }

    @Test
    void transactionsAreShownAndThoseThatAreAbortedNotRead() {
        create("payments", "");
        create("bookings", "");
        produce("payments", numbers(0, 200));

        tools.runAsTold(
                PACKAGE + "TransactionalMessageCopier",
                "--broker-list " + cluster.bootstrapServers() + " --input-topic payments --input-partition 0"
                        + " --output-topic bookings --consumer-group bookers --transactional-id booker"
                        + " --transaction-size 10 --enable-random-aborts --use-group-metadata");

        assertThat(consume(200, "bookings", "auditors", "classic")).isEqualTo(numbers(0, 200));
        assertThat(tools.run(TRANSACTIONS, "list")).containsPattern("booker.*CompleteCommit");
        assertThat(tools.run(TRANSACTIONS, "describe --transactional-id booker"))
                .contains("CompleteCommit");
        assertThat(tools.run(TRANSACTIONS, "describe-producers --topic bookings --partition 0"))
                .contains("ProducerId");
    }

    @Test
    void brokersAreMeasuredAndSayWhatTheyServe() {
        create("measured", "");

        assertThat(tools.runAsTold(
                        PACKAGE + "ProducerPerformance",
                        "--topic measured --num-records 1000 --record-size 100 --throughput -1"
                                + " --producer-props bootstrap.servers=" + cluster.bootstrapServers()))
                .contains("1000 records sent");
        assertThat(tools.run(PACKAGE + "BrokerApiVersionsCommand", ""))
                .contains("(id: 1 ", "(id: 2 ", "(id: 3 ", "Produce(0)");
    }

    @Test
    void verifiableClientsMissNothingWhileTheCoordinatorOfTheirGroupDies() throws Exception {
        int count = 2_000;
        create("verified", " --partitions 3 --replication-factor 3 --config min.insync.replicas=2");
        String arguments = "--topic verified --max-messages " + count;
        Path produced = directory.resolve("produced");
        Path consumed = directory.resolve("consumed");
        Process consumer = tools.start(
                consumed,
                PACKAGE + "VerifiableConsumer",
                arguments + " --group-id verifiers --group-protocol consumer --verbose");
        // Without retries, the tool would give up a record at the first error, for example when the leader dies.
        Path retries = Files.writeString(directory.resolve("producer.properties"), "retries=" + Integer.MAX_VALUE);
        Process producer = tools.start(
                produced, PACKAGE + "VerifiableProducer", arguments + " --throughput 1000 --command-config " + retries);
        try {
            cluster.await()
                    .group("verifiers")
                    .matches("has committed", group -> !group.partitions().isEmpty());
            Broker coordinator = cluster.coordinatorOf("verifiers");
            coordinator.kill();

            assertThat(producer.waitFor(60, TimeUnit.SECONDS)).isTrue();
            assertThat(Files.readString(produced)).contains("\"sent\":" + count + ",\"acked\":" + count);
            assertThat(consumer.waitFor(60, TimeUnit.SECONDS)).isTrue();
            coordinator.start();
            cluster.await().registered(coordinator);
        } finally {
            producer.destroyForcibly();
            consumer.destroyForcibly();
        }
        assertThat(Pattern.compile("\"value\":\"(\\d+)\"")
                        .matcher(Files.readString(consumed))
                        .results()
                        .map(value -> Integer.valueOf(value.group(1))))
                .containsExactlyInAnyOrderElementsOf(
                        IntStream.range(0, count).boxed().toList());
    }
}
