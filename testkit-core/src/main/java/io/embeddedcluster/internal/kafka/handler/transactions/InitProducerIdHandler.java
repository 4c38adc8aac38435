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
import io.embeddedcluster.internal.kafka.wire.message.InitProducerIdRequest;
import io.embeddedcluster.internal.kafka.wire.message.InitProducerIdResponse;
import io.embeddedcluster.internal.kafka.znode.ProducerIdAllocator;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Gives a producer its id and epoch. An idempotent producer always gets a new id. A transactional producer gets an epoch that fences the
 * former producer of its transactional id.
 *
 * <p>Served versions: 0–5 (Apache Kafka 4.4: 0–5; 6 is unfinished).
 * <ul>
 *   <li>3: a producer can send its former id and epoch; without a transactional id it still gets a new id
 *   <li>4: a fenced producer gets PRODUCER_FENCED
 * </ul>
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-98+-+Exactly+Once+Delivery+and+Transactional+Messaging KIP-98
 */
public final class InitProducerIdHandler extends RequestHandler<InitProducerIdRequest, InitProducerIdResponse> {

    private static final long NO_PRODUCER_ID = -1;
    private static final short NO_PRODUCER_EPOCH = -1;

    private static final short FIRST_VERSION_WITH_FENCED = 4;

    private final ProducerIdAllocator producerIds;
    private final CoordinatorRuntime<TransactionShard> transactions;

    InitProducerIdHandler(ProducerIdAllocator producerIds, CoordinatorRuntime<TransactionShard> transactions) {
        super(ApiKey.INIT_PRODUCER_ID, InitProducerIdRequest.TYPE);
        this.producerIds = producerIds;
        this.transactions = transactions;
    }

    @Override
    protected ErrorCode authorize(Request<InitProducerIdRequest, InitProducerIdResponse> request) {
        String transactionalId = request.body().transactionalId();
        return transactionalId == null
                ? request.rights().checkIdempotence()
                : request.rights().check(WRITE, TRANSACTIONAL_ID, transactionalId);
    }

    @Override
    public void handle(Request<InitProducerIdRequest, InitProducerIdResponse> request) {
        InitProducerIdRequest body = request.body();
        boolean hasId = body.producerId() != NO_PRODUCER_ID;
        boolean hasEpoch = body.producerEpoch() != NO_PRODUCER_EPOCH;
        if (hasId != hasEpoch) {
            request.respond(refuse(ErrorCode.INVALID_REQUEST));
        } else if (body.transactionalId() != null) {
            initialize(request, body.transactionalId());
        } else {
            producerIds.nextProducerId(request.later(id -> request.respond(
                    id.isPresent()
                            ? new InitProducerIdResponse().producerId(id.getAsLong())
                            : refuse(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS))));
        }
    }

    private void initialize(Request<InitProducerIdRequest, InitProducerIdResponse> request, String transactionalId) {
        InitProducerIdRequest body = request.body();
        if (transactionalId.isEmpty()) {
            request.respond(refuse(ErrorCode.INVALID_REQUEST));
            return;
        }
        Consumer<Result<ProducerIdentity>> answer =
                request.later(result -> request.respond(result.<InitProducerIdResponse>fold(
                        producer -> new InitProducerIdResponse()
                                .producerId(producer.id())
                                .producerEpoch(producer.epoch()),
                        error -> refuse(
                                error == ErrorCode.PRODUCER_FENCED && request.version() < FIRST_VERSION_WITH_FENCED
                                        ? ErrorCode.INVALID_PRODUCER_EPOCH
                                        : error))));
        transactions
                .shardOf(transactionalId)
                .ifPresentOrElse(
                        shard -> shard.initialize(
                                transactionalId,
                                Duration.ofMillis(body.transactionTimeoutMs()),
                                new ProducerIdentity(body.producerId(), body.producerEpoch()),
                                answer),
                        error -> answer.accept(new Result.Refused<>(error)));
    }

    @Override
    public Optional<InitProducerIdResponse> errorResponse(
            InitProducerIdRequest request, short version, ErrorCode error) {
        return Optional.of(refuse(error));
    }

    private static InitProducerIdResponse refuse(ErrorCode error) {
        return new InitProducerIdResponse().errorCode(error.code()).producerEpoch(NO_PRODUCER_EPOCH);
    }
}
