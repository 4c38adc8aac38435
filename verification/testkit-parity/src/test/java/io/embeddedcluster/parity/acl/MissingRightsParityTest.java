package io.embeddedcluster.parity.acl;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.kafka.wire.ApiKey;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Sends each request of {@code requests.txt} as each user to our broker and to a real one, and compares the answers. For each right, one
 * user has only this right, and one user has all other rights.
 *
 * <p>The rights are about names that begin with {@code my-}. No user has a right to the topic, group or transactional id {@code other}.
 * Each request is sent in its lowest and its highest version. With {@code -Dacl.allVersions=true}, it is sent in all versions.
 */
@Timeout(180)
@Tag("comparison")
class MissingRightsParityTest {

    private static final Map<ResourceType, String> OPERATIONS = new TreeMap<>(Map.of(
            ResourceType.TOPIC, "READ WRITE CREATE DELETE ALTER DESCRIBE DESCRIBE_CONFIGS ALTER_CONFIGS ALL",
            ResourceType.GROUP, "READ DELETE DESCRIBE DESCRIBE_CONFIGS ALTER_CONFIGS",
            ResourceType.CLUSTER,
                    "CREATE DELETE ALTER DESCRIBE CLUSTER_ACTION DESCRIBE_CONFIGS ALTER_CONFIGS IDEMPOTENT_WRITE ALL",
            ResourceType.TRANSACTIONAL_ID, "WRITE DESCRIBE"));

    private static final List<String> users = new ArrayList<>(List.of("nobody"));
    private static final List<AclBinding> acls = new ArrayList<>();
    private static Scene real;
    private static Scene ours;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        OPERATIONS.forEach((type, operations) -> {
            for (String operation : operations.split(" ", -1)) {
                String only = "only_" + operation + "_" + type;
                String allBut = "all_but_" + operation + "_" + type;
                users.addAll(List.of(only, allBut));
                acls.add(acl(only, type, operation, AclPermissionType.ALLOW));
                acls.add(acl(allBut, type, operation, AclPermissionType.DENY));
                OPERATIONS.keySet().forEach(each -> acls.add(acl(allBut, each, "ALL", AclPermissionType.ALLOW)));
            }
        });
        real = new Scene(GuardedServer.real(directory, users, false));
        ours = new Scene(GuardedServer.ours(users, false));
    }

    private static AclBinding acl(String user, ResourceType type, String operation, AclPermissionType permission) {
        return new AclBinding(
                type == ResourceType.CLUSTER
                        ? new ResourcePattern(type, "kafka-cluster", PatternType.LITERAL)
                        : new ResourcePattern(type, "my-", PatternType.PREFIXED),
                new AccessControlEntry("User:" + user, "*", AclOperation.valueOf(operation), permission));
    }

    @AfterAll
    static void stop() throws IOException {
        try {
            ours.close();
        } finally {
            real.close();
        }
    }

    static List<Row> rows() throws IOException {
        try (InputStream file = MissingRightsParityTest.class.getResourceAsStream("requests.txt")) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .replace("\n    ", " ")
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(line -> line.split("[ -]", 4))
                    .map(parts -> new Row(
                            ApiKeys.valueOf(parts[0]),
                            Integer.parseInt(parts[1]),
                            Integer.parseInt(parts[2]),
                            parts.length > 3 ? parts[3] : ""))
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("rows")
    void eachUserGetsTheAnswerOfARealBroker(Row row) throws Exception {
        Map<String, List<String>> differences = new TreeMap<>();
        Set<String> answers = new TreeSet<>();
        for (int version = row.lowest; version <= row.highest; version++) {
            if (version == row.lowest || version == row.highest || Boolean.getBoolean("acl.allVersions")) {
                answers.clear();
                for (String user : users) {
                    String expected = real.ask(user, row, version);
                    String actual = ours.ask(user, row, version);
                    answers.add(expected);
                    if (!actual.equals(expected)) {
                        differences
                                .computeIfAbsent(
                                        "\nreal: " + expected + "\nours: " + actual + "\n", _ -> new ArrayList<>())
                                .add(user + " v" + version);
                    }
                }
            }
        }
        assertThat(differences).as("%s", row).isEmpty();
        assertThat(answers).as("the rights change the answer to %s", row).hasSizeGreaterThan(1);
    }

    /** A handler that checks no rights would allow everything. */
    @Test
    void theTableHasEachApiThatNeedsARight() throws IOException {
        List<Short> withRow = rows().stream().map(row -> row.api.id).toList();
        assertThat(Stream.of(ApiKey.values()).filter(api -> !withRow.contains(api.id())))
                .containsExactlyInAnyOrder(
                        ApiKey.API_VERSIONS,
                        ApiKey.SASL_HANDSHAKE,
                        ApiKey.SASL_AUTHENTICATE,
                        ApiKey.GET_TELEMETRY_SUBSCRIPTIONS,
                        ApiKey.PUSH_TELEMETRY);
    }

    record Row(ApiKeys api, int lowest, int highest, String fields) {}

    /** A broker with topics, committed offsets, a member of a group, share groups, and open transactions. */
    private static final class Scene implements AutoCloseable {

        private final GuardedServer server;
        private final Map<String, Uuid> topicIds = new TreeMap<>();
        private final List<KafkaProducer<String, String>> producers = new ArrayList<>();
        private final KafkaConsumer<String, String> member;
        private boolean isBehind;

        Scene(GuardedServer server) throws Exception {
            this.server = server;
            server.admin().createAcls(acls).all().get();
            for (String topic : List.of("my-topic", "other", "my-doomed")) {
                create(topic);
            }
            server.catchUp();
            for (String name : List.of("my-id", "other")) {
                beginTransaction(name);
            }
            for (String group : List.of("my-group", "other")) {
                server.admin()
                        .alterConsumerGroupOffsets(
                                group,
                                Map.of(
                                        new TopicPartition("my-topic", 0), new OffsetAndMetadata(0),
                                        new TopicPartition("other", 0), new OffsetAndMetadata(0)))
                        .all()
                        .get();
            }
            createShareGroup("my-queue", "my-topic", "other");
            createShareGroup("my-workers", "my-topic");
            server.ask(
                    GuardedServer.ADMIN,
                    ApiKeys.SHARE_GROUP_HEARTBEAT,
                    1,
                    "groupId:my-workers,memberId:m,subscribedTopicNames:[my-topic]");
            Properties properties = server.adminProperties();
            properties.putAll(Map.of(
                    "group.id",
                    "my-members",
                    "group.protocol",
                    "consumer",
                    "enable.auto.commit",
                    "false",
                    "max.poll.interval.ms",
                    "900000"));
            member = new KafkaConsumer<>(properties, new StringDeserializer(), new StringDeserializer());
            member.subscribe(List.of("my-topic"));
            GuardedServer.await("the member has its partition", () -> {
                member.poll(Duration.ofMillis(10));
                return !member.assignment().isEmpty();
            });
        }

        private void create(String topic) throws Exception {
            topicIds.put(
                    topic,
                    server.admin()
                            .createTopics(List.of(new NewTopic(topic, 1, (short) 1)))
                            .topicId(topic)
                            .get());
        }

        private void createShareGroup(String group, String... topics) throws Exception {
            Map<TopicPartition, Long> offsets =
                    Stream.of(topics).collect(Collectors.toMap(topic -> new TopicPartition(topic, 0), topic -> 0L));
            server.admin().alterShareGroupOffsets(group, offsets).all().get();
            GuardedServer.await(
                    "the group has its share-partitions",
                    () -> server.ask(
                                    GuardedServer.ADMIN,
                                    ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS,
                                    1,
                                    "groups:[{groupId:" + group + ",topics:null}]")
                            .contains("my-topic"));
        }

        private void beginTransaction(String transactionalId) throws Exception {
            Properties properties = server.adminProperties();
            properties.putAll(Map.of("transactional.id", transactionalId, "transaction.timeout.ms", "900000"));
            KafkaProducer<String, String> producer =
                    new KafkaProducer<>(properties, new StringSerializer(), new StringSerializer());
            producers.add(producer);
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("my-topic", "a")).get();
            producer.send(new ProducerRecord<>("other", "a")).get();
        }

        String ask(String user, Row row, int version) throws Exception {
            if (isBehind && row.api != ApiKeys.DELETE_TOPICS) {
                server.catchUp(); // the controller deletes topics, but the broker serves the other requests
                isBehind = false;
            }
            String fields = row.fields.replace("$unknown", '"' + new Uuid(7, 7).toString() + '"');
            for (Map.Entry<String, Uuid> topic : topicIds.entrySet()) {
                fields = fields.replace(
                        "$" + topic.getKey(), '"' + topic.getValue().toString() + '"');
            }
            String answer = server.ask(user, row.api, version, fields);
            if (row.api == ApiKeys.DELETE_TOPICS && answer.contains("error_code=NONE")) {
                create("my-doomed");
                isBehind = true;
            }
            return answer;
        }

        @Override
        public void close() throws IOException {
            member.close();
            producers.forEach(producer -> producer.close(Duration.ZERO));
            server.close();
        }
    }
}
