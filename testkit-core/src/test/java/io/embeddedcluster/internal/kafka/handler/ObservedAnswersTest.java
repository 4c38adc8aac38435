package io.embeddedcluster.internal.kafka.handler;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.kafka.fixture.BrokerCluster;
import io.embeddedcluster.internal.kafka.fixture.RawRequest;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.MessageType;
import io.embeddedcluster.internal.kafka.wire.WireMessage;
import io.embeddedcluster.internal.kafka.wire.message.ApiVersionsRequest;
import io.embeddedcluster.internal.kafka.wire.message.ApiVersionsResponse;
import io.embeddedcluster.internal.kafka.wire.message.DescribeQuorumRequest;
import io.embeddedcluster.internal.kafka.wire.message.DescribeQuorumResponse;
import io.embeddedcluster.internal.kafka.wire.message.DescribeTopicPartitionsRequest;
import io.embeddedcluster.internal.kafka.wire.message.DescribeTopicPartitionsResponse;
import io.embeddedcluster.internal.kafka.wire.message.FetchRequest;
import io.embeddedcluster.internal.kafka.wire.message.FetchResponse;
import io.embeddedcluster.internal.kafka.wire.message.ListOffsetsRequest;
import io.embeddedcluster.internal.kafka.wire.message.ListOffsetsResponse;
import io.embeddedcluster.internal.kafka.wire.message.OffsetForLeaderEpochRequest;
import io.embeddedcluster.internal.kafka.wire.message.OffsetForLeaderEpochResponse;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Responses to unusual requests, as a broker 4.4 gave them to randomly generated requests. */
class ObservedAnswersTest {

    private static final BrokerCluster CLUSTER = new BrokerCluster(1, 1, Map.of());

    @BeforeAll
    static void writeOneRecord() throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", CLUSTER.bootstrapServers()))) {
            admin.createTopics(List.of(new NewTopic("t", 1, (short) 1))).all().get(20, TimeUnit.SECONDS);
        }
        CLUSTER.awaitLeader("t", 0);
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", CLUSTER.bootstrapServers()),
                new StringSerializer(),
                new StringSerializer())) {
            producer.send(new ProducerRecord<>("t", "k", "v")).get(20, TimeUnit.SECONDS);
        }
    }

    @AfterAll
    static void close() {
        try {
            assertThat(CLUSTER.defects()).isEmpty();
        } finally {
            CLUSTER.close();
        }
    }

    @Test
    void listOffsetsAnswersADuplicatePartitionOnceAndOmitsAnEmptyTopic() throws Exception {
        ListOffsetsRequest request = listOffsets((byte) 0, 0, 0);
        request.topics().add(new ListOffsetsRequest.ListOffsetsTopic().name("none"));

        assertThat(send(ApiKey.LIST_OFFSETS, 7, request, ListOffsetsResponse.TYPE)
                        .topics())
                .singleElement()
                .satisfies(topic -> assertThat(topic.partitions())
                        .singleElement()
                        .satisfies(
                                answer -> assertThat(answer.errorCode()).isEqualTo(ErrorCode.INVALID_REQUEST.code())));
    }

    @Test
    void anInvalidIsolationLevelIsAnUnknownServerError() throws Exception {
        assertThat(send(ApiKey.LIST_OFFSETS, 7, listOffsets((byte) 2, 0), ListOffsetsResponse.TYPE)
                        .topics()
                        .get(0)
                        .partitions()
                        .get(0)
                        .errorCode())
                .isEqualTo(ErrorCode.UNKNOWN_SERVER_ERROR.code());
        assertThat(fetch(fetch((byte) 2, 100, -1)).errorCode()).isEqualTo(ErrorCode.UNKNOWN_SERVER_ERROR.code());
    }

    @Test
    void aNegativeByteLimitFailsAndANegativeLeaderEpochIsIgnored() throws Exception {
        assertThat(fetch(fetch((byte) 0, -1, -1)).errorCode()).isEqualTo(ErrorCode.UNKNOWN_SERVER_ERROR.code());
        assertThat(fetch(fetch((byte) 0, 100, -2)).errorCode()).isEqualTo(ErrorCode.NONE.code());
    }

    @Test
    void abortedTransactionsAreNullAfterAnError() throws Exception {
        FetchRequest request = fetch((byte) 1, 100, -1);
        assertThat(fetch(request).abortedTransactions()).isEmpty();
        request.topics().get(0).partitions().get(0).fetchOffset(1000);
        assertThat(fetch(request).abortedTransactions()).isNull();
    }

    @Test
    void aLeaderEpochBeforeTheFirstEndsAtTheStartOfTheLog() throws Exception {
        OffsetForLeaderEpochRequest request = new OffsetForLeaderEpochRequest().replicaId(-1);
        OffsetForLeaderEpochRequest.OffsetForLeaderTopic topic =
                new OffsetForLeaderEpochRequest.OffsetForLeaderTopic().topic("t");
        topic.partitions()
                .add(new OffsetForLeaderEpochRequest.OffsetForLeaderPartition()
                        .currentLeaderEpoch(-1)
                        .leaderEpoch(-2));
        request.topics().add(topic);

        assertThat(send(ApiKey.OFFSET_FOR_LEADER_EPOCH, 4, request, OffsetForLeaderEpochResponse.TYPE)
                        .topics()
                        .get(0)
                        .partitions())
                .singleElement()
                .satisfies(answer -> {
                    assertThat(answer.leaderEpoch()).isEqualTo(-2);
                    assertThat(answer.endOffset()).isZero();
                });
    }

    @Test
    void aNodeIdWithoutAClusterIdIsRefused() throws Exception {
        ApiVersionsRequest request = new ApiVersionsRequest()
                .clientSoftwareName("me")
                .clientSoftwareVersion("1")
                .clusterId(null)
                .nodeId(1);

        assertThat(send(ApiKey.API_VERSIONS, 5, request, ApiVersionsResponse.TYPE)
                        .errorCode())
                .isEqualTo(ErrorCode.INVALID_REQUEST.code());
    }

    @Test
    void aCursorThatDoesNotFitItsRequestRefusesEachTopic() throws Exception {
        DescribeTopicPartitionsRequest request = new DescribeTopicPartitionsRequest()
                .responsePartitionLimit(10)
                .cursor(new DescribeTopicPartitionsRequest.Cursor().topicName("another"));
        request.topics().add(new DescribeTopicPartitionsRequest.TopicRequest().name("t"));

        assertThat(send(ApiKey.DESCRIBE_TOPIC_PARTITIONS, 0, request, DescribeTopicPartitionsResponse.TYPE)
                        .topics())
                .singleElement()
                .satisfies(topic -> assertThat(topic.errorCode()).isEqualTo(ErrorCode.INVALID_REQUEST.code()));
    }

    @Test
    void describeQuorumReturnsTheLeaderInEveryVersion() throws Exception {
        DescribeQuorumRequest.TopicData topic = new DescribeQuorumRequest.TopicData().topicName("__cluster_metadata");
        topic.partitions().add(new DescribeQuorumRequest.PartitionData().partitionIndex(0));
        DescribeQuorumRequest request = new DescribeQuorumRequest();
        request.topics().add(topic);

        for (int version = 0; version <= 2; version++) {
            DescribeQuorumResponse answer = send(ApiKey.DESCRIBE_QUORUM, version, request, DescribeQuorumResponse.TYPE);
            assertThat(answer.topics().get(0).partitions())
                    .singleElement()
                    .returns(10_001, DescribeQuorumResponse.PartitionData::leaderId);
            assertThat(answer.nodes()).hasSize(version < 2 ? 0 : 1);
        }
    }

    @Test
    void aListOfThrottledReplicasMayHaveEmptyEntries() throws InterruptedException, ExecutionException {
        NewTopic topic = new NewTopic("throttled", 1, (short) 1)
                .configs(Map.of("leader.replication.throttled.replicas", "0:1,"));
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", CLUSTER.bootstrapServers()))) {
            assertThat(admin.createTopics(List.of(topic))
                            .numPartitions("throttled")
                            .get())
                    .isEqualTo(1);
        }
    }

    private static ListOffsetsRequest listOffsets(byte isolationLevel, int... partitions) {
        ListOffsetsRequest request = new ListOffsetsRequest().replicaId(-1).isolationLevel(isolationLevel);
        ListOffsetsRequest.ListOffsetsTopic topic = new ListOffsetsRequest.ListOffsetsTopic().name("t");
        for (int partition : partitions) {
            topic.partitions()
                    .add(new ListOffsetsRequest.ListOffsetsPartition()
                            .partitionIndex(partition)
                            .currentLeaderEpoch(-1)
                            .timestamp(-1));
        }
        request.topics().add(topic);
        return request;
    }

    private static FetchRequest fetch(byte isolationLevel, int maxBytes, int currentLeaderEpoch) {
        FetchRequest request = new FetchRequest()
                .replicaId(-1)
                .maxBytes(maxBytes)
                .isolationLevel(isolationLevel)
                .sessionEpoch(-1);
        FetchRequest.FetchTopic topic = new FetchRequest.FetchTopic().topic("t");
        topic.partitions()
                .add(new FetchRequest.FetchPartition()
                        .currentLeaderEpoch(currentLeaderEpoch)
                        .lastFetchedEpoch(-1)
                        .partitionMaxBytes(100));
        request.topics().add(topic);
        return request;
    }

    private static FetchResponse.PartitionData fetch(FetchRequest request) throws IOException {
        return send(ApiKey.FETCH, 12, request, FetchResponse.TYPE)
                .responses()
                .get(0)
                .partitions()
                .get(0);
    }

    private static <R extends WireMessage> R send(ApiKey key, int version, WireMessage request, MessageType<R> type)
            throws IOException {
        return RawRequest.send(CLUSTER.bootstrapServers(), key, version, request, type);
    }
}
