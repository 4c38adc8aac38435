package io.embeddedcluster.internal.kafka.handler.transactions;

import static io.embeddedcluster.internal.kafka.acl.Operation.DESCRIBE;
import static io.embeddedcluster.internal.kafka.acl.ResourceKind.TRANSACTIONAL_ID;

import io.embeddedcluster.internal.host.Clock;
import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRuntime;
import io.embeddedcluster.internal.kafka.coordinator.transaction.Transaction;
import io.embeddedcluster.internal.kafka.coordinator.transaction.TransactionShard;
import io.embeddedcluster.internal.kafka.coordinator.transaction.TransactionStatus;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.NamePattern;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.ListTransactionsRequest;
import io.embeddedcluster.internal.kafka.wire.message.ListTransactionsResponse;
import io.embeddedcluster.internal.kafka.wire.message.ListTransactionsResponse.TransactionState;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Lists the transactions that this broker coordinates.
 *
 * <p>Served versions: 0–2 (Apache Kafka 4.4: 0–2).
 * <ul>
 *   <li>1: a minimum duration as a filter
 *   <li>2: a regular expression for the whole transactional id as a filter (KIP-1152)
 * </ul>
 */
public final class ListTransactionsHandler extends RequestHandler<ListTransactionsRequest, ListTransactionsResponse> {

    /** Kafka's names of states that transactions never have here. */
    private static final List<String> PASSING = List.of("Dead", "PrepareEpochFence");

    private final Clock clock;
    private final CoordinatorRuntime<TransactionShard> transactions;

    ListTransactionsHandler(Clock clock, CoordinatorRuntime<TransactionShard> transactions) {
        super(ApiKey.LIST_TRANSACTIONS, ListTransactionsRequest.TYPE);
        this.clock = clock;
        this.transactions = transactions;
    }

    @Override
    public void handle(Request<ListTransactionsRequest, ListTransactionsResponse> request) {
        if (transactions.isLoading()) {
            request.respond(response(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS));
            return;
        }
        ListTransactionsRequest body = request.body();
        String expression = body.transactionalIdPattern();
        Optional<NamePattern> pattern = NamePattern.of(expression == null || expression.isEmpty() ? ".*" : expression);
        if (pattern.isEmpty()) {
            request.respond(response(ErrorCode.INVALID_REGULAR_EXPRESSION));
            return;
        }
        List<String> known = Stream.concat(
                        Stream.of(TransactionStatus.values()).map(TransactionStatus::kafkaName), PASSING.stream())
                .toList();
        request.respond(response(ErrorCode.NONE)
                .unknownStateFilters(body.stateFilters().stream()
                        .filter(state -> !known.contains(state))
                        .toList())
                .transactionStates(transactions.all().stream()
                        .flatMap(shard -> shard.all().values().stream())
                        .filter(transaction -> isWanted(transaction, body)
                                && pattern.get().matches(transaction.transactionalId())
                                && request.rights().allows(DESCRIBE, TRANSACTIONAL_ID, transaction.transactionalId()))
                        .map(transaction -> new TransactionState()
                                .transactionalId(transaction.transactionalId())
                                .producerId(transaction.producer().id())
                                .transactionState(transaction.status().kafkaName()))
                        .toList()));
    }

    private boolean isWanted(Transaction transaction, ListTransactionsRequest wanted) {
        return isIn(wanted.producerIdFilters(), transaction.producer().id())
                && isIn(wanted.stateFilters(), transaction.status().kafkaName())
                && (wanted.durationFilter() < 0
                        || clock.wallMillis() - transaction.startMillis() > wanted.durationFilter());
    }

    private static <T> boolean isIn(List<T> filter, T value) {
        return filter.isEmpty() || filter.contains(value);
    }

    private static ListTransactionsResponse response(ErrorCode error) {
        return new ListTransactionsResponse().errorCode(error.code());
    }

    @Override
    public Optional<ListTransactionsResponse> errorResponse(
            ListTransactionsRequest request, short version, ErrorCode error) {
        return Optional.of(response(error));
    }
}
