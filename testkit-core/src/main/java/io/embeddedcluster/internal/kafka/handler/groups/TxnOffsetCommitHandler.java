package io.embeddedcluster.internal.kafka.handler.groups;

import static io.embeddedcluster.internal.kafka.acl.Operation.READ;
import static io.embeddedcluster.internal.kafka.acl.Operation.WRITE;
import static io.embeddedcluster.internal.kafka.acl.ResourceKind.GROUP;
import static io.embeddedcluster.internal.kafka.acl.ResourceKind.TRANSACTIONAL_ID;

import io.embeddedcluster.internal.host.Clock;
import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRuntime;
import io.embeddedcluster.internal.kafka.coordinator.group.CommittedOffset;
import io.embeddedcluster.internal.kafka.coordinator.group.GroupShard;
import io.embeddedcluster.internal.kafka.coordinator.group.MemberIdentity;
import io.embeddedcluster.internal.kafka.coordinator.transaction.ProducerIdentity;
import io.embeddedcluster.internal.kafka.coordinator.transaction.TransactionVerifier;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicName;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.model.Uuid;
import io.embeddedcluster.internal.kafka.replication.ReplicaAppender;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.TxnOffsetCommitRequest;
import io.embeddedcluster.internal.kafka.wire.message.TxnOffsetCommitRequest.TxnOffsetCommitRequestPartition;
import io.embeddedcluster.internal.kafka.wire.message.TxnOffsetCommitRequest.TxnOffsetCommitRequestTopic;
import io.embeddedcluster.internal.kafka.wire.message.TxnOffsetCommitResponse;
import io.embeddedcluster.internal.kafka.wire.message.TxnOffsetCommitResponse.TxnOffsetCommitResponsePartition;
import io.embeddedcluster.internal.kafka.wire.message.TxnOffsetCommitResponse.TxnOffsetCommitResponseTopic;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Commits offsets of a group as part of a producer's transaction.
 *
 * <p>Served versions: 0–6 (Apache Kafka 4.4: 0–6).
 * <ul>
 *   <li>3: the coordinator checks the member that the producer commits for (KIP-447)
 *   <li>4: TRANSACTION_ABORTABLE if the offsets are not in the transaction; before, INVALID_TXN_STATE
 *   <li>5: the group coordinator adds its partition to the transaction; before, the producer does (KIP-890)
 *   <li>6: the request names topics by id
 * </ul>
 */
public final class TxnOffsetCommitHandler extends RequestHandler<TxnOffsetCommitRequest, TxnOffsetCommitResponse> {

    private static final short FIRST_VERSION_WITH_ABORTABLE = 4;
    private static final short FIRST_VERSION_THAT_ADDS = 5;
    private static final short FIRST_VERSION_WITH_TOPIC_IDS = 6;

    private final Clock clock;
    private final Supplier<MetadataImage> image;
    private final CoordinatorRuntime<GroupShard> groups;
    private final TransactionVerifier verifier;
    private final ReplicaAppender appender;

    TxnOffsetCommitHandler(
            Clock clock,
            Supplier<MetadataImage> image,
            CoordinatorRuntime<GroupShard> groups,
            TransactionVerifier verifier,
            ReplicaAppender appender) {
        super(ApiKey.TXN_OFFSET_COMMIT, TxnOffsetCommitRequest.TYPE);
        this.clock = clock;
        this.image = image;
        this.groups = groups;
        this.verifier = verifier;
        this.appender = appender;
    }

    @Override
    protected ErrorCode authorize(Request<TxnOffsetCommitRequest, TxnOffsetCommitResponse> request) {
        ErrorCode error =
                request.rights().check(WRITE, TRANSACTIONAL_ID, request.body().transactionalId());
        return error == ErrorCode.NONE
                ? request.rights().check(READ, GROUP, request.body().groupId())
                : error;
    }

    @Override
    public void handle(Request<TxnOffsetCommitRequest, TxnOffsetCommitResponse> request) {
        TxnOffsetCommitRequest body = request.body();
        NamedPartitions named = named(request);
        Consumer<ErrorCode> refuse = request.later(error ->
                request.respond(response(body, named, partition -> known(error, request.version(), false))));
        if (wanted(body, named).isEmpty() || body.groupId().isEmpty()) {
            refuse.accept(ErrorCode.INVALID_GROUP_ID);
            return;
        }
        groups.shardOf(body.groupId())
                .ifPresentOrElse(
                        shard -> {
                            TopicPartition own = new TopicPartition(
                                    TopicName.CONSUMER_OFFSETS,
                                    groups.partitionOf(body.groupId()).orElse(0));
                            OptionalLong lastMarker = appender.lastMarker(own, body.producerId());
                            verifier.verify(
                                    body.transactionalId(),
                                    new ProducerIdentity(body.producerId(), body.producerEpoch()),
                                    new TreeSet<>(List.of(own)),
                                    request.version() >= FIRST_VERSION_THAT_ADDS,
                                    request.later(results -> {
                                        ErrorCode error = results.getOrDefault(own, ErrorCode.UNKNOWN_SERVER_ERROR);
                                        if (error != ErrorCode.NONE) {
                                            refuse.accept(forClient(error, request.version()));
                                        } else if (!lastMarker.equals(appender.lastMarker(own, body.producerId()))) {
                                            // A transaction has ended meanwhile: the producer's present one, or the one
                                            // before.
                                            refuse.accept(
                                                    forClient(ErrorCode.CONCURRENT_TRANSACTIONS, request.version()));
                                        } else {
                                            // This broker may have lost the group meanwhile.
                                            groups.shardOf(body.groupId())
                                                    .ifPresentOrElse(present -> commit(request, present), refuse);
                                        }
                                    }));
                        },
                        refuse);
    }

    /** Returns the error after which the producer does the right thing: it retries if the transaction coordinator may answer soon. */
    private static ErrorCode forClient(ErrorCode error, short version) {
        return switch (error) {
            case COORDINATOR_LOAD_IN_PROGRESS, COORDINATOR_NOT_AVAILABLE, NOT_COORDINATOR, CONCURRENT_TRANSACTIONS ->
                ErrorCode.COORDINATOR_LOAD_IN_PROGRESS;
            case PRODUCER_FENCED -> ErrorCode.INVALID_PRODUCER_EPOCH;
            case TRANSACTION_ABORTABLE -> version < FIRST_VERSION_WITH_ABORTABLE ? ErrorCode.INVALID_TXN_STATE : error;
            default -> error;
        };
    }

    private NamedPartitions named(Request<?, ?> request) {
        return new NamedPartitions(image.get(), request.version() >= FIRST_VERSION_WITH_TOPIC_IDS, request.rights());
    }

    /** Looks up the topics again, because they may have been deleted while the transaction coordinator was asked. */
    private void commit(Request<TxnOffsetCommitRequest, TxnOffsetCommitResponse> request, GroupShard shard) {
        TxnOffsetCommitRequest body = request.body();
        NamedPartitions named = named(request);
        boolean exists = shard.find(body.groupId()).isPresent();
        shard.offsets()
                .commitInTransaction(
                        body.groupId(),
                        new MemberIdentity(body.memberId(), body.groupInstanceId()),
                        body.generationIdOrMemberEpoch(),
                        body.producerId(),
                        body.producerEpoch(),
                        wanted(body, named),
                        request.later(results -> request.respond(response(
                                body,
                                named,
                                partition -> known(
                                        results.getOrDefault(partition, ErrorCode.NONE), request.version(), exists)))));
    }

    private SortedMap<TopicPartition, CommittedOffset> wanted(TxnOffsetCommitRequest body, NamedPartitions named) {
        SortedMap<TopicPartition, CommittedOffset> wanted = new TreeMap<>();
        body.topics()
                .forEach(topic -> topic.partitions()
                        .forEach(partition -> named.find(topic.name(), topic.topicId(), partition.partitionIndex())
                                .ifPresent(found -> wanted.put(
                                        new TopicPartition(found.name(), partition.partitionIndex()),
                                        offset(partition, found.topicId())))));
        return wanted;
    }

    private CommittedOffset offset(TxnOffsetCommitRequestPartition partition, Uuid topicId) {
        String metadata = partition.committedMetadata();
        return new CommittedOffset(
                partition.committedOffset(),
                partition.committedLeaderEpoch(),
                metadata == null ? "" : metadata,
                clock.wallMillis(),
                topicId);
    }

    /** Older producers do not know these two errors, and would take them for fatal errors. */
    private static ErrorCode known(ErrorCode error, short version, boolean groupExists) {
        boolean isNew =
                (error == ErrorCode.GROUP_ID_NOT_FOUND && !groupExists) || error == ErrorCode.STALE_MEMBER_EPOCH;
        return isNew && version < FIRST_VERSION_WITH_TOPIC_IDS ? ErrorCode.ILLEGAL_GENERATION : error;
    }

    private static TxnOffsetCommitResponse response(
            TxnOffsetCommitRequest request, NamedPartitions named, Function<TopicPartition, ErrorCode> results) {
        return response(request, (topic, index) -> named.result(topic.name(), topic.topicId(), index, results));
    }

    private static TxnOffsetCommitResponse response(
            TxnOffsetCommitRequest request, BiFunction<TxnOffsetCommitRequestTopic, Integer, ErrorCode> result) {
        return new TxnOffsetCommitResponse()
                .topics(request.topics().stream()
                        .map(topic -> new TxnOffsetCommitResponseTopic()
                                .name(topic.name())
                                .topicId(topic.topicId())
                                .partitions(topic.partitions().stream()
                                        .map(partition -> new TxnOffsetCommitResponsePartition()
                                                .partitionIndex(partition.partitionIndex())
                                                .errorCode(result.apply(topic, partition.partitionIndex())
                                                        .code()))
                                        .toList()))
                        .toList());
    }

    @Override
    public Optional<TxnOffsetCommitResponse> errorResponse(
            TxnOffsetCommitRequest request, short version, ErrorCode error) {
        return Optional.of(response(request, (topic, index) -> error));
    }
}
