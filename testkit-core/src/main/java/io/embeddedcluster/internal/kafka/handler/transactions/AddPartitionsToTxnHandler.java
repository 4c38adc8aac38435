package io.embeddedcluster.internal.kafka.handler.transactions;

import static io.embeddedcluster.internal.kafka.acl.Operation.CLUSTER_ACTION;
import static io.embeddedcluster.internal.kafka.acl.Operation.WRITE;
import static io.embeddedcluster.internal.kafka.acl.ResourceKind.TOPIC;
import static io.embeddedcluster.internal.kafka.acl.ResourceKind.TRANSACTIONAL_ID;

import io.embeddedcluster.internal.kafka.acl.Rights;
import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRuntime;
import io.embeddedcluster.internal.kafka.coordinator.transaction.ProducerIdentity;
import io.embeddedcluster.internal.kafka.coordinator.transaction.TransactionShard;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.AddPartitionsToTxnRequest;
import io.embeddedcluster.internal.kafka.wire.message.AddPartitionsToTxnRequest.AddPartitionsToTxnTopic;
import io.embeddedcluster.internal.kafka.wire.message.AddPartitionsToTxnRequest.AddPartitionsToTxnTransaction;
import io.embeddedcluster.internal.kafka.wire.message.AddPartitionsToTxnResponse;
import io.embeddedcluster.internal.kafka.wire.message.AddPartitionsToTxnResponse.AddPartitionsToTxnPartitionResult;
import io.embeddedcluster.internal.kafka.wire.message.AddPartitionsToTxnResponse.AddPartitionsToTxnResult;
import io.embeddedcluster.internal.kafka.wire.message.AddPartitionsToTxnResponse.AddPartitionsToTxnTopicResult;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Adds all partitions in the request to a transaction, or none.
 *
 * <p>Served versions: 0–5 (Apache Kafka 4.4: 0–5).
 * <ul>
 *   <li>4: requests from brokers, for several transactions; they can also only verify that partitions are in a transaction (KIP-890)
 *   <li>5: TRANSACTION_ABORTABLE if a partition is not in the transaction; before, INVALID_TXN_STATE
 * </ul>
 */
public final class AddPartitionsToTxnHandler
        extends RequestHandler<AddPartitionsToTxnRequest, AddPartitionsToTxnResponse> {

    private static final short FIRST_VERSION_WITH_SEVERAL = 4;
    private static final short FIRST_VERSION_WITH_ABORTABLE = 5;

    private final Supplier<MetadataImage> image;
    private final CoordinatorRuntime<TransactionShard> transactions;

    AddPartitionsToTxnHandler(Supplier<MetadataImage> image, CoordinatorRuntime<TransactionShard> transactions) {
        super(ApiKey.ADD_PARTITIONS_TO_TXN, AddPartitionsToTxnRequest.TYPE);
        this.image = image;
        this.transactions = transactions;
    }

    @Override
    protected ErrorCode authorize(Request<AddPartitionsToTxnRequest, AddPartitionsToTxnResponse> request) {
        // Only brokers send the later versions.
        return request.version() >= FIRST_VERSION_WITH_SEVERAL
                ? request.rights().checkCluster(CLUSTER_ACTION)
                : request.rights().check(WRITE, TRANSACTIONAL_ID, request.body().v3AndBelowTransactionalId());
    }

    @Override
    public void handle(Request<AddPartitionsToTxnRequest, AddPartitionsToTxnResponse> request) {
        short version = request.version();
        request.respondToEach(
                transactions(request.body(), version),
                (AddPartitionsToTxnTransaction transaction, Consumer<AddPartitionsToTxnResult> done) ->
                        add(transaction, version, request.rights(), done),
                results -> response(results, version));
    }

    private static List<AddPartitionsToTxnTransaction> transactions(AddPartitionsToTxnRequest body, short version) {
        if (version >= FIRST_VERSION_WITH_SEVERAL) {
            return body.transactions();
        }
        return List.of(new AddPartitionsToTxnTransaction()
                .transactionalId(body.v3AndBelowTransactionalId())
                .producerId(body.v3AndBelowProducerId())
                .producerEpoch(body.v3AndBelowProducerEpoch())
                .topics(body.v3AndBelowTopics()));
    }

    private void add(
            AddPartitionsToTxnTransaction wanted,
            short version,
            Rights rights,
            Consumer<AddPartitionsToTxnResult> answer) {
        TreeSet<TopicPartition> partitions = new TreeSet<>();
        for (AddPartitionsToTxnTopic topic : wanted.topics()) {
            topic.partitions().forEach(partition -> partitions.add(new TopicPartition(topic.name(), partition)));
        }
        MetadataImage known = image.get();
        Map<TopicPartition, ErrorCode> refused = new TreeMap<>();
        for (TopicPartition partition : partitions) {
            if (version < FIRST_VERSION_WITH_SEVERAL && rights.refuses(WRITE, TOPIC, partition.topic())) {
                refused.put(partition, ErrorCode.TOPIC_AUTHORIZATION_FAILED);
            } else if (known.partition(partition).isEmpty()) {
                refused.put(partition, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
            }
        }
        if (!refused.isEmpty()) {
            answer.accept(
                    result(wanted, partition -> refused.getOrDefault(partition, ErrorCode.OPERATION_NOT_ATTEMPTED)));
            return;
        }
        ProducerIdentity producer = new ProducerIdentity(wanted.producerId(), wanted.producerEpoch());
        Consumer<ErrorCode> ofAll =
                error -> answer.accept(result(wanted, partition -> FencedProducers.forClient(error, version)));
        transactions
                .shardOf(wanted.transactionalId())
                .ifPresentOrElse(
                        shard -> {
                            if (wanted.verifyOnly()) {
                                answer.accept(result(wanted, partition -> {
                                    ErrorCode error = shard.verify(wanted.transactionalId(), producer, partition);
                                    return error == ErrorCode.TRANSACTION_ABORTABLE
                                                    && version < FIRST_VERSION_WITH_ABORTABLE
                                            ? ErrorCode.INVALID_TXN_STATE
                                            : error;
                                }));
                            } else {
                                shard.add(wanted.transactionalId(), producer, partitions, ofAll);
                            }
                        },
                        ofAll);
    }

    private static AddPartitionsToTxnResult result(
            AddPartitionsToTxnTransaction wanted, Function<TopicPartition, ErrorCode> error) {
        return new AddPartitionsToTxnResult()
                .transactionalId(wanted.transactionalId())
                .topicResults(wanted.topics().stream()
                        .map(topic -> new AddPartitionsToTxnTopicResult()
                                .name(topic.name())
                                .resultsByPartition(topic.partitions().stream()
                                        .map(partition -> new AddPartitionsToTxnPartitionResult()
                                                .partitionIndex(partition)
                                                .partitionErrorCode(
                                                        error.apply(new TopicPartition(topic.name(), partition))
                                                                .code()))
                                        .toList()))
                        .toList());
    }

    private static AddPartitionsToTxnResponse response(List<AddPartitionsToTxnResult> results, short version) {
        return version >= FIRST_VERSION_WITH_SEVERAL
                ? new AddPartitionsToTxnResponse().resultsByTransaction(results)
                : new AddPartitionsToTxnResponse()
                        .resultsByTopicV3AndBelow(results.get(0).topicResults());
    }

    @Override
    public Optional<AddPartitionsToTxnResponse> errorResponse(
            AddPartitionsToTxnRequest request, short version, ErrorCode error) {
        if (version >= FIRST_VERSION_WITH_SEVERAL) {
            return Optional.of(new AddPartitionsToTxnResponse().errorCode(error.code()));
        }
        return Optional.of(response(
                transactions(request, version).stream()
                        .map(wanted -> result(wanted, partition -> error))
                        .toList(),
                version));
    }
}
