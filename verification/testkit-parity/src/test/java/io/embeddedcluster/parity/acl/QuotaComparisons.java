package io.embeddedcluster.parity.acl;

import static io.embeddedcluster.parity.acl.GuardedServer.ADMIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Our broker and a real one store the same quotas, and throttle the same requests for about the same time. The test that extends this
 * class provides the brokers.
 *
 * <p>The quotas are so low that throttle times are minutes, and the time that a test takes does not matter. Each request has its own
 * connection, so no test waits for such a time.
 */
abstract class QuotaComparisons {

    private static final String ANN = "{entityType:user,entityName:ann}";
    private static final String ANY_USER = "{entityType:user,entityName:null}";
    private static final String ANY_CLIENT = "{entityType:client-id,entityName:null}";

    private final GuardedServer real;
    private final GuardedServer ours;
    private final Random random = new Random(1);

    QuotaComparisons(GuardedServer real, GuardedServer ours) {
        this.real = real;
        this.ours = ours;
    }

    @AfterEach
    void removeAllQuotas() throws Exception {
        for (GuardedServer server : List.of(real, ours)) {
            List<ClientQuotaAlteration> removals = new ArrayList<>();
            server.admin()
                    .describeClientQuotas(ClientQuotaFilter.all())
                    .entities()
                    .get()
                    .forEach((entity, quotas) -> removals.add(new ClientQuotaAlteration(
                            entity,
                            quotas.keySet().stream()
                                    .map(key -> new ClientQuotaAlteration.Op(key, null))
                                    .toList())));
            server.admin().alterClientQuotas(removals).all().get();
        }
        real.catchUp();
    }

    @Test
    void randomQuotasAreStoredAndFoundAlike() throws Exception {
        StringBuilder answers = new StringBuilder();
        for (int round = 0; round < 15; round++) {
            answers.append(
                    compare(ADMIN, "admin", ApiKeys.ALTER_CLIENT_QUOTAS, round % 2, "entries:" + some(5, this::entry)));
            real.catchUp();
            compare(ADMIN, "admin", ApiKeys.DESCRIBE_CLIENT_QUOTAS, 1, "");
            for (int i = 0; i < 4; i++) {
                String filter = "strict:" + random.nextBoolean() + ",components:" + some(i % 3, this::component);
                answers.append(compare(ADMIN, "admin", ApiKeys.DESCRIBE_CLIENT_QUOTAS, round % 2, filter));
            }
        }
        assertThat(answers).contains("INVALID_REQUEST", "entity_name=null", "key=request_percentage", "value=");
    }

    /** The limits are so high that they throttle no request. */
    private String entry() {
        return "entity:" + some(1 + random.nextInt(2), () -> type() + ",entityName:" + oneOf("a", "b", "null"))
                + ",ops:"
                + some(
                        1 + random.nextInt(2),
                        () -> "key:"
                                + oneOf(
                                        "producer_byte_rate",
                                        "consumer_byte_rate",
                                        "request_percentage",
                                        "controller_mutation_rate")
                                + ",value:" + oneOf("1e9", "2e9", "3e9", "1000000.5", "0")
                                + ",remove:" + oneOf("false", "false", "true"));
    }

    private String component() {
        return type()
                + oneOf(
                        ",matchType:0,match:a",
                        ",matchType:0,match:''",
                        ",matchType:1,match:null",
                        ",matchType:2,match:null");
    }

    private String type() {
        return "entityType:" + oneOf("user", "client-id");
    }

    private String oneOf(String... values) {
        return values[random.nextInt(values.length)];
    }

    private static String some(int count, Supplier<String> fields) {
        return Stream.generate(fields)
                .limit(count)
                .map(each -> "{" + each + "}")
                .collect(Collectors.joining(",", "[", "]"));
    }

    /** Each quota has another limit, so the throttle time shows which quota applies, and which clients share it. */
    @Test
    void theMostSpecificQuotaApplies() throws Exception {
        createTopic("precedence");
        List<String> entities = List.of(
                ANN + "," + client("till"),
                ANN + "," + ANY_CLIENT,
                ANN,
                ANY_USER + "," + client("till"),
                ANY_USER + "," + ANY_CLIENT,
                ANY_USER,
                client("till"),
                ANY_CLIENT);
        for (int i = 0; i < entities.size(); i++) {
            alter(entities.get(i), "key:producer_byte_rate,value:" + (128 >> i));
        }
        for (String entity : entities) {
            assertThat(produce("ann", "till", "precedence")).as(entity).isPositive();
            produce("ann", "other", "precedence");
            produce("bob", "till", "precedence");
            produce("ann", "", "precedence");
            alter(entity, "key:producer_byte_rate,remove:true");
        }
        assertThat(produce("ann", "till", "precedence")).isZero();
    }

    @Test
    void aThrottledConnectionGetsNoFurtherAnswerButOtherConnectionsDo() throws Exception {
        createTopic("muted");
        alter(client("muted"), "key:producer_byte_rate,value:10");
        for (GuardedServer server : List.of(real, ours)) {
            try (Socket socket = server.logIn("ann")) {
                GuardedServer.exchange(socket, "muted", ApiKeys.PRODUCE, 12, produceRequest("muted"));
                socket.setSoTimeout(200);
                ApiMessage next = RequestText.parse(ApiKeys.LIST_GROUPS, "");
                assertThatThrownBy(() -> GuardedServer.exchange(socket, "muted", ApiKeys.LIST_GROUPS, 4, next))
                        .isInstanceOf(SocketTimeoutException.class);
            }
        }
        assertThat(compare("ann", "muted", ApiKeys.DESCRIBE_CLUSTER, 0, "").throttleMillis())
                .isZero();
    }

    @Test
    void aFetchOverTheQuotaIsEmptyAndIsNotCounted() throws Exception {
        createTopic("fetched");
        produce("ann", "writer", "fetched");
        alter(client("reader"), "key:consumer_byte_rate,value:10");
        String fetch = "topics:[{topic:fetched,partitions:[{partition:0,partitionMaxBytes:1000000}]}]";

        Answer first = compare("ann", "reader", ApiKeys.FETCH, 12, fetch + ",sessionEpoch:0");
        Answer second = compare("ann", "reader", ApiKeys.FETCH, 4, fetch);

        assertThat(first.text()).contains("session_id=0", "responses=[]");
        assertThat(first.throttleMillis()).isPositive().isCloseTo(second.throttleMillis(), withinPercentage(10));
        assertThat(compare(ADMIN, "reader", ApiKeys.FETCH, 12, fetch + ",replicaId:99")
                        .throttleMillis())
                .isZero();
    }

    @Test
    void aFetchReturnsAtMostTheQuotaOfOneWindow() throws Exception {
        createTopic("limited");
        for (int i = 0; i < 5; i++) {
            produce("ann", "writer", "limited");
        }
        // The window is 100 s. A real broker fills it with a part of the third batch, and then throttles because of the
        // headers.
        alter(client("limited"), "key:consumer_byte_rate,value:500");
        String fetch = "topics:[{topic:limited,partitions:[{partition:0,partitionMaxBytes:1000000}]}]";
        for (GuardedServer server : List.of(real, ours)) {
            List<Integer> batchCounts = new ArrayList<>();
            GuardedServer.await("a fetch returns records", () -> {
                Struct answer =
                        send(server, "ann", "limited", ApiKeys.FETCH, 12, RequestText.parse(ApiKeys.FETCH, fetch));
                for (Object topic : (Object[]) answer.get("responses")) {
                    Struct partition = (Struct) ((Object[]) ((Struct) topic).get("partitions"))[0];
                    ((MemoryRecords) partition.get("records")).batches().forEach(batch -> batchCounts.add(1));
                }
                return !batchCounts.isEmpty();
            });
            assertThat(batchCounts).hasSize(2);
        }
    }

    @Test
    void requestsOverTheQuotaWaitForOneSample() throws Exception {
        alter(client("busy"), "key:request_percentage,value:1e-9");

        assertThat(compare("ann", "busy", ApiKeys.METADATA, 12, "topics:[]").throttleMillis())
                .isEqualTo(1000);
        assertThat(compare("ann", "busy", ApiKeys.FETCH, 12, "").throttleMillis())
                .isEqualTo(1000);
        assertThat(compare("ann", "idle", ApiKeys.METADATA, 12, "topics:[]").throttleMillis())
                .isZero();
    }

    @ParameterizedTest
    @CsvSource({"5, 2, 4, NONE", "6, 3, 5, THROTTLING_QUOTA_EXCEEDED"})
    void changesOfTopicsAreRefusedOrDelayedDependingOnTheVersion(int create, int add, int delete, String error)
            throws Exception {
        String name = "mutated-" + create;
        alter(client(name), "key:controller_mutation_rate,value:0.001");
        String topic = "timeoutMs:9000,topics:[{replicationFactor:1,numPartitions:2,name:" + name;

        compare("ann", name, ApiKeys.CREATE_TOPICS, create, topic + "}]");
        real.catchUp();
        List<Answer> inDebt = List.of(
                compare("ann", name, ApiKeys.CREATE_TOPICS, create, topic + "-2}]"),
                compare("ann", name, ApiKeys.CREATE_TOPICS, create, topic + "-3}],validateOnly:true"),
                compare(
                        "ann",
                        name,
                        ApiKeys.CREATE_PARTITIONS,
                        add,
                        "timeoutMs:9000,topics:[{count:5,assignments:null,name:" + name + "}]"),
                compare("ann", name, ApiKeys.DELETE_TOPICS, delete, "timeoutMs:9000,topicNames:[" + name + "]"));

        assertThat(inDebt).allSatisfy(answer -> {
            assertThat(answer.text()).contains("error_code=" + error);
            assertThat(answer.throttleMillis()).isPositive();
        });
        compare("ann", name, ApiKeys.CREATE_TOPICS, create, topic + "-invalid,numPartitions:0}]");
    }

    @Test
    void automaticallyCreatedTopicsCountAsMutations() throws Exception {
        alter(client("curious"), "key:controller_mutation_rate,value:0.001");
        for (GuardedServer server : List.of(real, ours)) {
            send(
                    server,
                    "ann",
                    "curious",
                    ApiKeys.METADATA,
                    12,
                    RequestText.parse(ApiKeys.METADATA, "topics:[{name:automatic}]"));
            GuardedServer.await(
                    "the topic exists",
                    () -> server.admin().listTopics().names().get().contains("automatic"));
        }

        assertThat(compare("ann", "curious", ApiKeys.METADATA, 12, "topics:[{name:not-automatic}]")
                        .throttleMillis())
                .isZero();
        assertThat(compare("ann", "curious", ApiKeys.DELETE_TOPICS, 5, "timeoutMs:9000,topicNames:[automatic]")
                        .text())
                .contains("THROTTLING_QUOTA_EXCEEDED");
        for (GuardedServer server : List.of(real, ours)) {
            server.catchUp();
            assertThat(server.admin().listTopics().names().get()).doesNotContain("not-automatic");
        }
    }

    private static String client(String clientId) {
        return "{entityType:client-id,entityName:" + clientId + "}";
    }

    private void alter(String entity, String change) throws Exception {
        String entries = "entries:[{entity:[" + entity + "],ops:[{" + change + "}]}]";
        assertThat(compare(ADMIN, "admin", ApiKeys.ALTER_CLIENT_QUOTAS, 1, entries)
                        .text())
                .contains("error_code=NONE");
        real.catchUp();
    }

    private void createTopic(String name) throws Exception {
        for (GuardedServer server : List.of(real, ours)) {
            server.admin()
                    .createTopics(List.of(new NewTopic(name, 1, (short) 1)))
                    .all()
                    .get();
            server.catchUp();
        }
    }

    /** Produces one batch of 20 kB, and returns the throttle time. */
    private int produce(String user, String clientId, String topic) throws Exception {
        Answer answer = compare(user, clientId, ApiKeys.PRODUCE, 12, produceRequest(topic));
        assertThat(answer.text()).contains("error_code=NONE");
        return answer.throttleMillis();
    }

    private static ApiMessage produceRequest(String topic) {
        ProduceRequestData request = (ProduceRequestData) RequestText.parse(
                ApiKeys.PRODUCE, "acks:1,timeoutMs:9000,topicData:[{name:" + topic + ",partitionData:[{index:0}]}]");
        request.topicData()
                .iterator()
                .next()
                .partitionData()
                .get(0)
                .setRecords(MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[20_000])));
        return request;
    }

    private Answer compare(String user, String clientId, ApiKeys api, int version, String fields) throws Exception {
        return compare(user, clientId, api, version, RequestText.parse(api, fields));
    }

    private Answer compare(String user, String clientId, ApiKeys api, int version, ApiMessage request)
            throws Exception {
        Answer expected = Answer.of(send(real, user, clientId, api, version, request));
        Answer actual = Answer.of(send(ours, user, clientId, api, version, request));
        String what = user + " with client id '" + clientId + "' sends " + request;
        assertThat(actual.text()).as("%s", what).isEqualTo(expected.text());
        assertThat(actual.throttleMillis()).as("%s", what).isCloseTo(expected.throttleMillis(), withinPercentage(5));
        return expected;
    }

    private static Struct send(
            GuardedServer server, String user, String clientId, ApiKeys api, int version, ApiMessage request)
            throws Exception {
        try (Socket socket = server.logIn(user)) {
            return GuardedServer.exchange(socket, clientId, api, version, request);
        }
    }

    private record Answer(String text, int throttleMillis) {

        static Answer of(Struct response) {
            String session = response.hasField("session_id") ? " session_id=" + response.get("session_id") : "";
            return new Answer(Answers.of(response) + session, (Integer) response.get("throttle_time_ms"));
        }
    }
}
