package io.embeddedcluster.internal.kafka.handler.transactions;

import static io.embeddedcluster.internal.kafka.acl.Operation.ALTER;
import static io.embeddedcluster.internal.kafka.acl.Operation.CLUSTER_ACTION;

import io.embeddedcluster.internal.host.Clock;
import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRuntime;
import io.embeddedcluster.internal.kafka.log.TransactionMarker;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicName;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.replication.ReplicaAppender;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.WriteTxnMarkersRequest;
import io.embeddedcluster.internal.kafka.wire.message.WriteTxnMarkersRequest.WritableTxnMarker;
import io.embeddedcluster.internal.kafka.wire.message.WriteTxnMarkersResponse;
import io.embeddedcluster.internal.kafka.wire.message.WriteTxnMarkersResponse.WritableTxnMarkerPartitionResult;
import io.embeddedcluster.internal.kafka.wire.message.WriteTxnMarkersResponse.WritableTxnMarkerResult;
import io.embeddedcluster.internal.kafka.wire.message.WriteTxnMarkersResponse.WritableTxnMarkerTopicResult;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Writes transaction markers to partitions that this broker leads. The response comes when the markers are replicated. Transaction
 * coordinators send this request, and administrators who abort a hanging transaction.
 *
 * <p>Served versions: 1–2 (Apache Kafka 4.4: 1–2).
 */
public final class WriteTxnMarkersHandler extends RequestHandler<WriteTxnMarkersRequest, WriteTxnMarkersResponse> {

    private final Clock clock;
    private final CoordinatorRuntime<?> groups;
    private final ReplicaAppender appender;

    WriteTxnMarkersHandler(Clock clock, CoordinatorRuntime<?> groups, ReplicaAppender appender) {
        super(ApiKey.WRITE_TXN_MARKERS, WriteTxnMarkersRequest.TYPE);
        this.clock = clock;
        this.groups = groups;
        this.appender = appender;
    }

    @Override
    protected ErrorCode authorize(Request<WriteTxnMarkersRequest, WriteTxnMarkersResponse> request) {
        // An administrator sends this request to abort a transaction that hangs.
        return request.rights().allowsOnCluster(CLUSTER_ACTION)
                ? ErrorCode.NONE
                : request.rights().checkCluster(ALTER);
    }

    @Override
    public void handle(Request<WriteTxnMarkersRequest, WriteTxnMarkersResponse> request) {
        WriteTxnMarkersResponse response = response(request.body(), ErrorCode.NONE);
        int[] open = {1};
        Runnable answered = () -> {
            if (--open[0] == 0) {
                request.respond(response);
            }
        };
        for (int i = 0; i < request.body().markers().size(); i++) {
            WritableTxnMarker marker = request.body().markers().get(i);
            for (WritableTxnMarkerTopicResult topic : response.markers().get(i).topics()) {
                for (WritableTxnMarkerPartitionResult partition : topic.partitions()) {
                    open[0]++;
                    write(marker, new TopicPartition(topic.name(), partition.partitionIndex()), request.later(error -> {
                        partition.errorCode(error.code());
                        answered.run();
                    }));
                }
            }
        }
        answered.run();
    }

    private void write(WritableTxnMarker marker, TopicPartition partition, Consumer<ErrorCode> answer) {
        TransactionMarker end = new TransactionMarker(marker.transactionResult(), marker.coordinatorEpoch());
        if (partition.topic().equals(TopicName.CONSUMER_OFFSETS)) {
            groups.endTransaction(
                    partition.partition(),
                    end,
                    marker.producerId(),
                    marker.producerEpoch(),
                    error -> answer.accept(
                            error == ErrorCode.NOT_COORDINATOR ? ErrorCode.NOT_LEADER_OR_FOLLOWER : error));
            return;
        }
        appender.append(
                        partition,
                        end.batch(marker.producerId(), marker.producerEpoch(), clock.wallMillis()),
                        ReplicaAppender.ACKS_ALL)
                .match(
                        appended ->
                                appender.awaitAcknowledgement(partition, appended, ReplicaAppender.ACKS_ALL, answer),
                        refused -> answer.accept(refused.error()));
    }

    private static WriteTxnMarkersResponse response(WriteTxnMarkersRequest request, ErrorCode error) {
        return new WriteTxnMarkersResponse()
                .markers(request.markers().stream()
                        .map(marker -> new WritableTxnMarkerResult()
                                .producerId(marker.producerId())
                                .topics(marker.topics().stream()
                                        .map(topic -> new WritableTxnMarkerTopicResult()
                                                .name(topic.name())
                                                .partitions(topic.partitionIndexes().stream()
                                                        .map(partition -> new WritableTxnMarkerPartitionResult()
                                                                .partitionIndex(partition)
                                                                .errorCode(error.code()))
                                                        .toList()))
                                        .toList()))
                        .toList());
    }

    @Override
    public Optional<WriteTxnMarkersResponse> errorResponse(
            WriteTxnMarkersRequest request, short version, ErrorCode error) {
        return Optional.of(response(request, error));
    }
}
