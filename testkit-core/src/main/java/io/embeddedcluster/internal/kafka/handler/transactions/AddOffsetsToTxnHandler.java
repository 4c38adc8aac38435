package io.embeddedcluster.internal.kafka.handler.transactions;

import static io.embeddedcluster.internal.kafka.acl.Operation.READ;
import static io.embeddedcluster.internal.kafka.acl.Operation.WRITE;
import static io.embeddedcluster.internal.kafka.acl.ResourceKind.GROUP;
import static io.embeddedcluster.internal.kafka.acl.ResourceKind.TRANSACTIONAL_ID;

import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRuntime;
import io.embeddedcluster.internal.kafka.coordinator.transaction.ProducerIdentity;
import io.embeddedcluster.internal.kafka.coordinator.transaction.TransactionShard;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicName;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.replication.DelayedOperation;
import io.embeddedcluster.internal.kafka.replication.DelayedOperations;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.AddOffsetsToTxnRequest;
import io.embeddedcluster.internal.kafka.wire.message.AddOffsetsToTxnResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Adds the committed offsets of a group to a transaction, that is the group's partition of {@code __consumer_offsets}.
 *
 * <p>Served versions: 0–4 (Apache Kafka 4.4: 0–4).
 */
public final class AddOffsetsToTxnHandler extends RequestHandler<AddOffsetsToTxnRequest, AddOffsetsToTxnResponse> {

    /**
     * How long a request waits for {@code __consumer_offsets}. Kafka never refuses the request because this topic is missing, and
     * some clients do not retry.
     */
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private final CoordinatorRuntime<?> groups;
    private final CoordinatorRuntime<TransactionShard> transactions;
    private final Consumer<String> topicCreator;
    private final DelayedOperations delayed;

    AddOffsetsToTxnHandler(
            CoordinatorRuntime<?> groups,
            CoordinatorRuntime<TransactionShard> transactions,
            Consumer<String> topicCreator,
            DelayedOperations delayed) {
        super(ApiKey.ADD_OFFSETS_TO_TXN, AddOffsetsToTxnRequest.TYPE);
        this.groups = groups;
        this.transactions = transactions;
        this.topicCreator = topicCreator;
        this.delayed = delayed;
    }

    @Override
    protected ErrorCode authorize(Request<AddOffsetsToTxnRequest, AddOffsetsToTxnResponse> request) {
        ErrorCode error =
                request.rights().check(WRITE, TRANSACTIONAL_ID, request.body().transactionalId());
        return error == ErrorCode.NONE
                ? request.rights().check(READ, GROUP, request.body().groupId())
                : error;
    }

    @Override
    public void handle(Request<AddOffsetsToTxnRequest, AddOffsetsToTxnResponse> request) {
        DelayedOperations.Wait wait = delayed.tryOrWait(
                new Addition(request), List.of(new TopicPartition(TopicName.CONSUMER_OFFSETS, 0)), PATIENCE);
        request.onAbandoned(wait::cancel);
    }

    /**
     * Adds the partition as soon as it exists. The producer may be the first client that needs {@code __consumer_offsets}, because it
     * looks for the group coordinator only after this request. Kafka adds a partition that does not exist yet. Here the transaction
     * coordinator must know the partition: otherwise it would end the transaction without the partition.
     */
    private final class Addition implements DelayedOperation {

        private final Request<AddOffsetsToTxnRequest, AddOffsetsToTxnResponse> request;
        private final Consumer<ErrorCode> answer;

        Addition(Request<AddOffsetsToTxnRequest, AddOffsetsToTxnResponse> request) {
            this.request = request;
            this.answer = request.later(
                    error -> request.respond(response(FencedProducers.forClient(error, request.version()))));
        }

        @Override
        public boolean tryComplete() {
            OptionalInt partition = groups.partitionOf(request.body().groupId());
            if (partition.isEmpty()) {
                topicCreator.accept(TopicName.CONSUMER_OFFSETS);
            } else {
                add(new TopicPartition(TopicName.CONSUMER_OFFSETS, partition.getAsInt()));
            }
            return partition.isPresent();
        }

        private void add(TopicPartition partition) {
            AddOffsetsToTxnRequest body = request.body();
            transactions
                    .shardOf(body.transactionalId())
                    .ifPresentOrElse(
                            shard -> shard.add(
                                    body.transactionalId(),
                                    new ProducerIdentity(body.producerId(), body.producerEpoch()),
                                    new TreeSet<>(List.of(partition)),
                                    answer),
                            answer);
        }

        @Override
        public void expire() {
            answer.accept(ErrorCode.COORDINATOR_NOT_AVAILABLE);
        }

        @Override
        public void fail(Throwable problem) {
            request.fail(problem);
        }
    }

    private static AddOffsetsToTxnResponse response(ErrorCode error) {
        return new AddOffsetsToTxnResponse().errorCode(error.code());
    }

    @Override
    public Optional<AddOffsetsToTxnResponse> errorResponse(
            AddOffsetsToTxnRequest request, short version, ErrorCode error) {
        return Optional.of(response(error));
    }
}
