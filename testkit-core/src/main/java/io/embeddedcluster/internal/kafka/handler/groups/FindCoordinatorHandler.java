package io.embeddedcluster.internal.kafka.handler.groups;

import static io.embeddedcluster.internal.kafka.acl.Operation.CLUSTER_ACTION;
import static io.embeddedcluster.internal.kafka.acl.Operation.DESCRIBE;
import static io.embeddedcluster.internal.kafka.wire.CoordinatorType.GROUP;
import static io.embeddedcluster.internal.kafka.wire.CoordinatorType.SHARE;
import static io.embeddedcluster.internal.kafka.wire.CoordinatorType.TRANSACTION;

import io.embeddedcluster.internal.kafka.acl.ResourceKind;
import io.embeddedcluster.internal.kafka.acl.Rights;
import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRuntime;
import io.embeddedcluster.internal.kafka.coordinator.sharestate.SharePartitionKey;
import io.embeddedcluster.internal.kafka.metadata.BrokerRegistration;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.metadata.PartitionImage;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicName;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.replication.DelayedOperation;
import io.embeddedcluster.internal.kafka.replication.DelayedOperations;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.FindCoordinatorRequest;
import io.embeddedcluster.internal.kafka.wire.message.FindCoordinatorResponse;
import io.embeddedcluster.internal.kafka.wire.message.FindCoordinatorResponse.Coordinator;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Finds the coordinator of a group, a transaction or a share-partition. This is the leader of one partition of an internal topic. The
 * first request creates this topic, and the client must retry.
 *
 * <p>Served versions: 0–6 (Apache Kafka 4.4: 0–6).
 * <ul>
 *   <li>1: the type of the coordinator
 *   <li>4: several keys in one request
 *   <li>6: share coordinators
 * </ul>
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-699%3A+Update+FindCoordinator+to+resolve+multiple+Coordinators+at+a+time KIP-699
 */
public final class FindCoordinatorHandler extends RequestHandler<FindCoordinatorRequest, FindCoordinatorResponse> {

    // Reference kafka#times-without-a-config: a client looks for a coordinator, whose internal topic does not exist yet
    // | answers COORDINATOR_NOT_AVAILABLE | waits up to 100 ms for the topic before it answers
    /** How long a request waits until the internal topic is created or has a new leader. */
    private static final Duration PATIENCE = Duration.ofMillis(100);

    private static final short FIRST_VERSION_WITH_SHARES = 6;
    private static final short FIRST_VERSION_WITH_SEVERAL = 4;

    private final Supplier<MetadataImage> image;
    private final CoordinatorRuntime<?> groups;
    private final CoordinatorRuntime<?> transactions;
    private final Consumer<String> topicCreator;
    private final DelayedOperations delayed;

    FindCoordinatorHandler(
            Supplier<MetadataImage> image,
            CoordinatorRuntime<?> groups,
            CoordinatorRuntime<?> transactions,
            Consumer<String> topicCreator,
            DelayedOperations delayed) {
        super(ApiKey.FIND_COORDINATOR, FindCoordinatorRequest.TYPE);
        this.image = image;
        this.groups = groups;
        this.transactions = transactions;
        this.topicCreator = topicCreator;
        this.delayed = delayed;
    }

    @Override
    protected ErrorCode authorize(Request<FindCoordinatorRequest, FindCoordinatorResponse> request) {
        boolean isShare = request.body().keyType() == SHARE && request.version() >= FIRST_VERSION_WITH_SHARES;
        return isShare ? request.rights().checkCluster(CLUSTER_ACTION) : ErrorCode.NONE;
    }

    @Override
    public void handle(Request<FindCoordinatorRequest, FindCoordinatorResponse> request) {
        String topic = switch (request.body().keyType()) {
            case GROUP -> TopicName.CONSUMER_OFFSETS;
            case SHARE -> TopicName.SHARE_GROUP_STATE;
            default -> TopicName.TRANSACTION_STATE;
        };
        DelayedOperations.Wait wait =
                delayed.tryOrWait(new Question(request), List.of(new TopicPartition(topic, 0)), PATIENCE);
        request.onAbandoned(wait::cancel);
    }

    /** Responds as soon as each key has a coordinator. If a client must retry, it learns this only after the wait. */
    private final class Question implements DelayedOperation {

        private final Request<FindCoordinatorRequest, FindCoordinatorResponse> request;

        Question(Request<FindCoordinatorRequest, FindCoordinatorResponse> request) {
            this.request = request;
        }

        @Override
        public boolean tryComplete() {
            List<Coordinator> found = find();
            boolean isComplete =
                    found.stream().noneMatch(each -> each.errorCode() == ErrorCode.COORDINATOR_NOT_AVAILABLE.code());
            if (isComplete) {
                request.respond(response(request.version(), found));
            }
            return isComplete;
        }

        @Override
        public void expire() {
            request.respond(response(request.version(), find()));
        }

        @Override
        public void fail(Throwable problem) {
            request.fail(problem);
        }

        private List<Coordinator> find() {
            FindCoordinatorRequest body = request.body();
            return keys(body, request.version()).stream()
                    .map(key -> FindCoordinatorHandler.this.find(key, request))
                    .toList();
        }
    }

    private static List<String> keys(FindCoordinatorRequest request, short version) {
        return version < FIRST_VERSION_WITH_SEVERAL ? List.of(request.key()) : request.coordinatorKeys();
    }

    private Coordinator find(String key, Request<FindCoordinatorRequest, ?> request) {
        Rights rights = request.rights();
        String listener = request.listener();
        return switch (request.body().keyType()) {
            case GROUP ->
                rights.refuses(DESCRIBE, ResourceKind.GROUP, key)
                        ? refused(key, ErrorCode.GROUP_AUTHORIZATION_FAILED)
                        : find(key, groups.partitionOf(key), TopicName.CONSUMER_OFFSETS, listener);
            case TRANSACTION ->
                rights.refuses(DESCRIBE, ResourceKind.TRANSACTIONAL_ID, key)
                        ? refused(key, ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED)
                        : find(key, transactions.partitionOf(key), TopicName.TRANSACTION_STATE, listener);
            case SHARE ->
                request.version() >= FIRST_VERSION_WITH_SHARES && SharePartitionKey.isValid(key)
                        ? find(
                                key,
                                CoordinatorRuntime.partitionOf(key, TopicName.SHARE_GROUP_STATE, image.get()),
                                TopicName.SHARE_GROUP_STATE,
                                listener)
                        : refused(key, ErrorCode.INVALID_REQUEST);
            default -> refused(key, ErrorCode.INVALID_REQUEST);
        };
    }

    private Coordinator find(String key, OptionalInt partition, String topic, String listener) {

        if (partition.isEmpty()) {
            topicCreator.accept(topic);
            return refused(key, ErrorCode.COORDINATOR_NOT_AVAILABLE);
        }
        MetadataImage known = image.get();
        return known.partition(new TopicPartition(topic, partition.getAsInt()))
                .map(PartitionImage::leader)
                .flatMap(known::broker)
                .map(broker -> found(key, broker, listener))
                .orElseGet(() -> refused(key, ErrorCode.COORDINATOR_NOT_AVAILABLE));
    }

    private static Coordinator found(String key, BrokerRegistration broker, String listener) {
        return new Coordinator()
                .key(key)
                .nodeId(broker.nodeId())
                .host(broker.host())
                .port(broker.portOf(listener));
    }

    private static Coordinator refused(String key, ErrorCode error) {
        return new Coordinator().key(key).nodeId(-1).port(-1).errorCode(error.code());
    }

    private static FindCoordinatorResponse response(short version, List<Coordinator> found) {
        if (version >= FIRST_VERSION_WITH_SEVERAL) {
            return new FindCoordinatorResponse().coordinators(found);
        }
        Coordinator only = found.get(0);
        return new FindCoordinatorResponse()
                .errorCode(only.errorCode())
                .nodeId(only.nodeId())
                .host(only.host())
                .port(only.port());
    }

    @Override
    public Optional<FindCoordinatorResponse> errorResponse(
            FindCoordinatorRequest request, short version, ErrorCode error) {
        return Optional.of(response(
                version,
                keys(request, version).stream().map(key -> refused(key, error)).toList()));
    }
}
