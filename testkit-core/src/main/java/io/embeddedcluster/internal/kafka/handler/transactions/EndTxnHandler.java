package io.embeddedcluster.internal.kafka.handler.transactions;

import static io.embeddedcluster.internal.kafka.acl.Operation.WRITE;
import static io.embeddedcluster.internal.kafka.acl.ResourceKind.TRANSACTIONAL_ID;

import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRuntime;
import io.embeddedcluster.internal.kafka.coordinator.transaction.ProducerIdentity;
import io.embeddedcluster.internal.kafka.coordinator.transaction.TransactionShard;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.Result;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.EndTxnRequest;
import io.embeddedcluster.internal.kafka.wire.message.EndTxnResponse;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Commits or aborts a transaction. The response comes when the decision is final. The markers are written afterwards.
 *
 * <p>Served versions: 0–5 (Apache Kafka 4.4: 0–5).
 * <ul>
 *   <li>5: the producer continues with a new epoch
 * </ul>
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-890%3A+Transactions+Server-Side+Defense KIP-890
 */
public final class EndTxnHandler extends RequestHandler<EndTxnRequest, EndTxnResponse> {

    private static final short FIRST_VERSION_THAT_RAISES_THE_EPOCH = 5;

    private final CoordinatorRuntime<TransactionShard> transactions;

    EndTxnHandler(CoordinatorRuntime<TransactionShard> transactions) {
        super(ApiKey.END_TXN, EndTxnRequest.TYPE);
        this.transactions = transactions;
    }

    @Override
    protected ErrorCode authorize(Request<EndTxnRequest, EndTxnResponse> request) {
        return request.rights().check(WRITE, TRANSACTIONAL_ID, request.body().transactionalId());
    }

    @Override
    public void handle(Request<EndTxnRequest, EndTxnResponse> request) {
        EndTxnRequest body = request.body();
        boolean raisesEpoch = request.version() >= FIRST_VERSION_THAT_RAISES_THE_EPOCH;
        Consumer<Result<ProducerIdentity>> answer = request.later(result -> request.respond(result.<EndTxnResponse>fold(
                producer -> raisesEpoch
                        ? response(ErrorCode.NONE).producerId(producer.id()).producerEpoch(producer.epoch())
                        : response(ErrorCode.NONE),
                error -> response(FencedProducers.forClient(error, request.version())))));
        transactions
                .shardOf(body.transactionalId())
                .ifPresentOrElse(
                        shard -> shard.end(
                                body.transactionalId(),
                                new ProducerIdentity(body.producerId(), body.producerEpoch()),
                                body.committed(),
                                raisesEpoch,
                                answer),
                        error -> answer.accept(new Result.Refused<>(error)));
    }

    private static EndTxnResponse response(ErrorCode error) {
        return new EndTxnResponse().errorCode(error.code());
    }

    @Override
    public Optional<EndTxnResponse> errorResponse(EndTxnRequest request, short version, ErrorCode error) {
        return Optional.of(response(error));
    }
}
