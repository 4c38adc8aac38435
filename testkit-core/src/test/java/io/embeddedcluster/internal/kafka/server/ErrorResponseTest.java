package io.embeddedcluster.internal.kafka.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import io.embeddedcluster.internal.kafka.fixture.ManualHost;
import io.embeddedcluster.internal.kafka.handler.clients.ClientHandlers;
import io.embeddedcluster.internal.kafka.handler.configs.ConfigHandlers;
import io.embeddedcluster.internal.kafka.handler.groups.GroupHandlers;
import io.embeddedcluster.internal.kafka.handler.login.LoginHandlers;
import io.embeddedcluster.internal.kafka.handler.metadata.MetadataHandlers;
import io.embeddedcluster.internal.kafka.handler.partitions.PartitionHandlers;
import io.embeddedcluster.internal.kafka.handler.records.DeleteRecordsHandler;
import io.embeddedcluster.internal.kafka.handler.records.FetchHandler;
import io.embeddedcluster.internal.kafka.handler.records.ListOffsetsHandler;
import io.embeddedcluster.internal.kafka.handler.records.OffsetForLeaderEpochHandler;
import io.embeddedcluster.internal.kafka.handler.records.ProduceHandler;
import io.embeddedcluster.internal.kafka.handler.topics.TopicHandlers;
import io.embeddedcluster.internal.kafka.handler.transactions.TransactionHandlers;
import io.embeddedcluster.internal.kafka.metadata.BrokerRegistration;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.Content;
import io.embeddedcluster.internal.kafka.wire.MessagePair;
import io.embeddedcluster.internal.kafka.wire.RandomContent;
import io.embeddedcluster.internal.kafka.wire.WireMessage;
import io.embeddedcluster.internal.kafka.wire.message.AlterClientQuotasRequest;
import io.embeddedcluster.internal.kafka.wire.message.DescribeConfigsRequest;
import io.embeddedcluster.internal.kafka.wire.message.DescribeUserScramCredentialsRequest;
import io.embeddedcluster.internal.kafka.wire.message.ProduceRequest;
import io.embeddedcluster.internal.kafka.wire.message.WriteTxnMarkersRequest;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The response to a request that is refused as a whole equals, byte for byte, the response that Kafka's own request class builds. */
class ErrorResponseTest {

    private static final int SEEDS = 40;

    static Stream<RequestHandler<?, ?>> handlers() {
        RequestDispatcher others = new RequestDispatcher(new ManualHost(), id -> Optional.empty());
        List.of(
                        new MetadataHandlers(
                                new ManualHost(), 1, BrokerConfig.DEFAULTS, List.of(), null, null, null, null, null),
                        new LoginHandlers(new ManualHost()),
                        new TopicHandlers(null, null, null, null),
                        new PartitionHandlers(1, null, null, null, null, null),
                        new ClientHandlers(
                                new ManualHost(),
                                BrokerConfig.of(Map.of("client.telemetry.enable", "true")),
                                null,
                                null,
                                null,
                                null,
                                null),
                        new ConfigHandlers(
                                BrokerRegistration.of(1, "127.0.0.1", Map.of("PLAINTEXT", 9092), null),
                                null,
                                null,
                                null,
                                null),
                        new GroupHandlers(null, null, null, null, null, null, null, null, true),
                        new TransactionHandlers(null, null, null, null, null, null, null, null, null))
                .forEach(group -> group.registerOn(others));
        return Stream.concat(
                // Most random filters are invalid for Kafka.
                others.offered().stream()
                        .filter(handler -> !handler.apiKey().name().endsWith("_ACLS"))
                        // Its response always has a message of Kafka's.
                        .filter(handler -> handler.apiKey() != ApiKey.UNREGISTER_BROKER),
                Stream.of(
                        new ProduceHandler(null, null, null, null, null, () -> BrokerConfig.DEFAULTS),
                        new FetchHandler(null, null, null, null, 0),
                        new ListOffsetsHandler(null),
                        new OffsetForLeaderEpochHandler(null),
                        new DeleteRecordsHandler(null, null)));
    }

    @ParameterizedTest
    @MethodSource("handlers")
    <Q extends WireMessage, R extends WireMessage> void equalsKafkasOwnResponse(RequestHandler<Q, R> handler) {
        MessagePair pair = MessagePair.of(handler.apiKey().request());
        int compared = 0;
        for (short version = handler.lowestVersion(); version <= handler.highestVersion(); version++) {
            for (int seed = 0; seed < SEEDS; seed++) {
                Content content = new RandomContent(seed).of(pair.schema(version));
                byte[] request = MessagePair.write(pair.ours(content), version);
                if (isIncomparable(handler, version, request)) {
                    continue;
                }
                Optional<String> real = real(handler.apiKey().id(), version, request);
                Optional<String> ours = ours(handler, version, request);
                assertThat(ours)
                        .as("%s version %d seed %d: %s", handler.apiKey(), version, seed, content)
                        .isEqualTo(real);
                compared++;
            }
        }
        assertThat(compared).isGreaterThanOrEqualTo(SEEDS / 4);
    }

    /**
     * Some responses of Kafka's own classes cannot be compared. Produce fails for null records and orders several partitions by hash, as
     * WriteTxnMarkers does with markers. DescribeUserScramCredentials fails without users. The others contain a message of Kafka's.
     */
    private static boolean isIncomparable(RequestHandler<?, ?> handler, short version, byte[] request) {
        return switch (handler.apiKey()) {
            case PRODUCE -> {
                ProduceRequest produce = ProduceRequest.TYPE.read(ByteBuffer.wrap(request), version);
                List<ProduceRequest.PartitionProduceData> partitions = produce.topicData().stream()
                        .flatMap(topic -> topic.partitionData().stream())
                        .toList();
                yield partitions.size() > 1 || partitions.stream().anyMatch(partition -> partition.records() == null);
            }
            case WRITE_TXN_MARKERS ->
                !WriteTxnMarkersRequest.TYPE
                        .read(ByteBuffer.wrap(request), version)
                        .markers()
                        .isEmpty();
            case DESCRIBE_USER_SCRAM_CREDENTIALS ->
                DescribeUserScramCredentialsRequest.TYPE
                                .read(ByteBuffer.wrap(request), version)
                                .users()
                        == null;
            case ALTER_CLIENT_QUOTAS ->
                !AlterClientQuotasRequest.TYPE
                        .read(ByteBuffer.wrap(request), version)
                        .entries()
                        .isEmpty();
            case FIND_COORDINATOR -> version >= 1;
            case DESCRIBE_QUORUM -> version >= 2;
            case DESCRIBE_CONFIGS ->
                !DescribeConfigsRequest.TYPE
                        .read(ByteBuffer.wrap(request), version)
                        .resources()
                        .isEmpty();
            default -> false;
        };
    }

    @SuppressWarnings("unchecked")
    private static <Q extends WireMessage, R extends WireMessage> Optional<String> ours(
            RequestHandler<Q, R> handler, short version, byte[] request) {
        Q body = (Q) handler.apiKey().request().read(ByteBuffer.wrap(request), version);
        return handler.errorResponse(body, version, ErrorCode.THROTTLING_QUOTA_EXCEEDED)
                .map(response -> HexFormat.of().formatHex(MessagePair.write(response, version)));
    }

    private static Optional<String> real(short apiKey, short version, byte[] request) {
        AbstractRequest parsed = AbstractRequest.parseRequest(
                        ApiKeys.forId(apiKey), version, new ByteBufferAccessor(ByteBuffer.wrap(request)))
                .request;
        AbstractResponse response = parsed.getErrorResponse(0, Errors.THROTTLING_QUOTA_EXCEEDED.exception());
        return Optional.ofNullable(response)
                .map(present -> HexFormat.of().formatHex(MessagePair.write(present.data(), version)));
    }
}
