package io.embeddedcluster.internal.kafka.handler.transactions;

import static io.embeddedcluster.internal.kafka.acl.Operation.DESCRIBE;
import static io.embeddedcluster.internal.kafka.acl.ResourceKind.TOPIC;
import static io.embeddedcluster.internal.kafka.acl.ResourceKind.TRANSACTIONAL_ID;

import io.embeddedcluster.internal.kafka.acl.Rights;
import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRuntime;
import io.embeddedcluster.internal.kafka.coordinator.transaction.Transaction;
import io.embeddedcluster.internal.kafka.coordinator.transaction.TransactionShard;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.DescribeTransactionsRequest;
import io.embeddedcluster.internal.kafka.wire.message.DescribeTransactionsResponse;
import io.embeddedcluster.internal.kafka.wire.message.DescribeTransactionsResponse.TopicData;
import io.embeddedcluster.internal.kafka.wire.message.DescribeTransactionsResponse.TransactionState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Describes the transactions that this broker coordinates.
 *
 * <p>Served versions: 0 (Apache Kafka 4.4: 0).
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-664%3A+Provide+tooling+to+detect+and+abort+hanging+transactions KIP-664
 */
public final class DescribeTransactionsHandler
        extends RequestHandler<DescribeTransactionsRequest, DescribeTransactionsResponse> {

    private final CoordinatorRuntime<TransactionShard> transactions;

    DescribeTransactionsHandler(CoordinatorRuntime<TransactionShard> transactions) {
        super(ApiKey.DESCRIBE_TRANSACTIONS, DescribeTransactionsRequest.TYPE);
        this.transactions = transactions;
    }

    @Override
    public void handle(Request<DescribeTransactionsRequest, DescribeTransactionsResponse> request) {
        List<TransactionState> states = new ArrayList<>();
        for (String id : request.body().transactionalIds()) {
            if (request.rights().refuses(DESCRIBE, TRANSACTIONAL_ID, id)) {
                states.add(refused(id, ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED));
            } else if (id.isEmpty()) {
                states.add(refused(id, ErrorCode.INVALID_REQUEST));
            } else {
                states.add(transactions
                        .shardOf(id)
                        .<TransactionState>fold(
                                shard -> shard.find(id)
                                        .map(transaction -> state(transaction, request.rights()))
                                        .orElseGet(() -> refused(id, ErrorCode.TRANSACTIONAL_ID_NOT_FOUND)),
                                error -> refused(id, error)));
            }
        }
        request.respond(new DescribeTransactionsResponse().transactionStates(states));
    }

    private static TransactionState state(Transaction transaction, Rights rights) {
        TreeMap<String, TopicData> topics = new TreeMap<>();
        transaction
                .partitions()
                .forEach(partition -> topics.computeIfAbsent(partition.topic(), name -> new TopicData().topic(name))
                        .partitions()
                        .add(partition.partition()));
        topics.keySet().removeIf(topic -> !rights.allows(DESCRIBE, TOPIC, topic));
        return new TransactionState()
                .transactionalId(transaction.transactionalId())
                .transactionState(transaction.status().kafkaName())
                .transactionTimeoutMs((int) transaction.timeout().toMillis())
                .transactionStartTimeMs(transaction.startMillis())
                .producerId(transaction.producer().id())
                .producerEpoch(transaction.producer().epoch())
                .topics(List.copyOf(topics.values()));
    }

    private static TransactionState refused(String transactionalId, ErrorCode error) {
        return new TransactionState().transactionalId(transactionalId).errorCode(error.code());
    }

    @Override
    public Optional<DescribeTransactionsResponse> errorResponse(
            DescribeTransactionsRequest request, short version, ErrorCode error) {
        return Optional.of(new DescribeTransactionsResponse()
                .transactionStates(request.transactionalIds().stream()
                        .map(id -> refused(id, error))
                        .toList()));
    }
}
