package io.embeddedcluster.internal.kafka.share;

import io.embeddedcluster.internal.kafka.coordinator.sharestate.SharePartitionKey;
import io.embeddedcluster.internal.kafka.fixture.RawRequest;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.ShareAcknowledgeRequest;
import io.embeddedcluster.internal.kafka.wire.message.ShareAcknowledgeRequest.AcknowledgePartition;
import io.embeddedcluster.internal.kafka.wire.message.ShareAcknowledgeRequest.AcknowledgeTopic;
import io.embeddedcluster.internal.kafka.wire.message.ShareAcknowledgeRequest.AcknowledgementBatch;
import io.embeddedcluster.internal.kafka.wire.message.ShareAcknowledgeResponse;
import io.embeddedcluster.internal.kafka.wire.message.ShareFetchRequest;
import io.embeddedcluster.internal.kafka.wire.message.ShareFetchRequest.FetchPartition;
import io.embeddedcluster.internal.kafka.wire.message.ShareFetchRequest.FetchTopic;
import io.embeddedcluster.internal.kafka.wire.message.ShareFetchResponse;
import java.io.IOException;
import java.net.Socket;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** A member that sends ShareFetch and ShareAcknowledge for one partition over one connection, even requests that no client would send. */
final class RawMember implements AutoCloseable {

    private static final short VERSION = 2;

    private final Socket socket;
    private final SharePartitionKey key;
    private final String memberId;
    private int epoch;

    RawMember(String address, SharePartitionKey key, String memberId) throws IOException {
        socket = RawRequest.connect(address);
        this.key = key;
        this.memberId = memberId;
    }

    static AcknowledgementBatch range(long first, long last, int... types) {
        return new AcknowledgementBatch()
                .firstOffset(first)
                .lastOffset(last)
                .acknowledgeTypes(
                        Arrays.stream(types).mapToObj(type -> (byte) type).toList());
    }

    /** Waits for records, and returns their ranges with the delivery counts, as in {@code 0-4x1 5-9x2}. */
    String fetch() throws IOException {
        return fetch(request -> request);
    }

    String fetch(UnaryOperator<ShareFetchRequest> change) throws IOException {
        ShareFetchResponse response = send(change);
        if (response.errorCode() != 0) {
            return ErrorCode.of(response.errorCode()).name();
        }
        return response.responses().stream()
                .flatMap(topic -> topic.partitions().stream())
                .map(partition -> partition.errorCode() != 0
                        ? ErrorCode.of(partition.errorCode()).name()
                        : partition.acquiredRecords().stream()
                                .map(range ->
                                        range.firstOffset() + "-" + range.lastOffset() + "x" + range.deliveryCount())
                                .collect(Collectors.joining(" ")))
                .collect(Collectors.joining());
    }

    /** As above, without waiting. The leader must have loaded the share-partition. */
    String fetchNow() throws IOException {
        return fetch(request -> request.maxWaitMs(0));
    }

    ShareFetchResponse send(UnaryOperator<ShareFetchRequest> change) throws IOException {
        ShareFetchRequest request = new ShareFetchRequest()
                .groupId(key.groupId())
                .memberId(memberId)
                .shareSessionEpoch(epoch)
                .maxWaitMs(15_000)
                .minBytes(1)
                .maxRecords(500)
                .batchSize(500)
                .topics(List.of(new FetchTopic().topicId(key.topicId()).partitions(List.of(new FetchPartition()))));
        ShareFetchResponse response =
                RawRequest.send(socket, ApiKey.SHARE_FETCH, VERSION, change.apply(request), ShareFetchResponse.TYPE);
        epoch += response.errorCode() == 0 ? 1 : 0;
        return response;
    }

    /** Returns the error, and its message if there is one. */
    String acknowledge(AcknowledgementBatch... ranges) throws IOException {
        return acknowledge(request -> request, ranges);
    }

    String acknowledge(UnaryOperator<ShareAcknowledgeRequest> change, AcknowledgementBatch... ranges)
            throws IOException {
        ShareAcknowledgeRequest request = new ShareAcknowledgeRequest()
                .groupId(key.groupId())
                .memberId(memberId)
                .shareSessionEpoch(epoch)
                .topics(List.of(new AcknowledgeTopic()
                        .topicId(key.topicId())
                        .partitions(List.of(new AcknowledgePartition().acknowledgementBatches(List.of(ranges))))));
        ShareAcknowledgeResponse response = RawRequest.send(
                socket, ApiKey.SHARE_ACKNOWLEDGE, VERSION, change.apply(request), ShareAcknowledgeResponse.TYPE);
        if (response.errorCode() != 0) {
            return ErrorCode.of(response.errorCode()).name();
        }
        epoch++;
        ShareAcknowledgeResponse.PartitionData result =
                response.responses().get(0).partitions().get(0);
        return ErrorCode.of(result.errorCode()) + (result.errorMessage() == null ? "" : ": " + result.errorMessage());
    }

    void disconnect() throws IOException {
        socket.close();
    }

    @Override
    public void close() throws IOException {
        disconnect();
    }
}
