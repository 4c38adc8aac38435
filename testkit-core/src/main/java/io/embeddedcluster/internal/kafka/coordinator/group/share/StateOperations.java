package io.embeddedcluster.internal.kafka.coordinator.group.share;

import io.embeddedcluster.internal.kafka.coordinator.group.assignor.Assignment;
import io.embeddedcluster.internal.kafka.coordinator.sharestate.SharePartitionKey;
import io.embeddedcluster.internal.kafka.coordinator.sharestate.ShareState;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.model.ApiError;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.Result;
import io.embeddedcluster.internal.kafka.model.Uuid;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Initializes and deletes the states of one group's share-partitions at the share coordinators.
 *
 * <p>Each operation has three steps. The group commits its intention to its own log, the share coordinators act, and the group writes the
 * result. So the next group coordinator knows each state that may exist. Operations take turns, so that they cannot undo each other.
 */
public final class StateOperations {

    private final ShareGroup group;
    private final ShareGroups broker;

    /** The first operation runs. Each other operation belongs to a request, and a connection has one such request at a time. */
    private final ArrayDeque<Runnable> operations = new ArrayDeque<>();

    StateOperations(ShareGroup group, ShareGroups broker) {
        this.group = group;
        this.broker = broker;
    }

    // Reference kafka#answers: the coordinator has failed to initialize the state of a partition for a share group |
    // the coordinator tries again with the same state epoch, after 30 s without an answer | the coordinator tries again
    // at the next heartbeat, with a higher state epoch, so a late first attempt is rejected
    /** Gives a state to each subscribed partition without a state. If this fails, the next heartbeat tries again. */
    void initializeMissing(Assignment subscribed) {
        KnownPartitions known = group.state().partitions();
        Assignment missing = subscribed.minus(known.initialized());
        if (missing.isEmpty() || !operations.isEmpty()) {
            return;
        }
        ShareGroupChange change = group.change();
        if (!missing.sharedWith(known.initializing()).isEmpty()) {
            change.raiseEpoch(); // fences the request of the former attempt, which may still be under way
        }
        Map<SharePartitionKey, Long> startOffsets = new LinkedHashMap<>();
        // KAFKA-20742: a new partition of a known topic begins at 0, so that the group misses none of its records
        boolean isFromZero = broker.config().release().sharesAddedPartitionsFromZero();
        keys(missing)
                .forEach(key -> startOffsets.put(
                        key,
                        isFromZero && known.initialized().partitions().containsKey(key.topicId())
                                ? 0L
                                : ShareState.UNSET));
        inTurn(
                result -> {},
                (Consumer<Result<Map<SharePartitionKey, ErrorCode>>> done) -> initialize(change, startOffsets, done));
    }

    /**
     * Replaces the states of partitions of an empty group, so that the group continues at these offsets.
     *
     * @param namesTopic whether the request names an existing topic; as in Kafka, a new group then stays, also without a partition
     * @param answer gets the error of each partition
     */
    public void alter(
            Map<SharePartitionKey, Long> startOffsets,
            boolean namesTopic,
            Consumer<Result<Map<SharePartitionKey, ErrorCode>>> answer) {
        ifEmpty(answer, done -> {
            ShareGroupChange change = group.change();
            if (namesTopic && startOffsets.isEmpty()) {
                change.writePartitions(change.state().partitions());
            }
            initialize(change, startOffsets, done);
        });
    }

    private void initialize(
            ShareGroupChange change,
            Map<SharePartitionKey, Long> startOffsets,
            Consumer<Result<Map<SharePartitionKey, ErrorCode>>> done) {
        Assignment partitions =
                Assignment.of(startOffsets.keySet(), SharePartitionKey::topicId, key -> List.of(key.partition()));
        int stateEpoch = change.state().epoch();
        run(
                change.partitions(known -> known.withInitializing(partitions)),
                startOffsets.keySet(),
                (key, answer) -> broker.initializer()
                        .initialize(key, stateEpoch, Objects.requireNonNull(startOffsets.get(key)), answer),
                (known, errors) ->
                        firstError(errors.values()) == ErrorCode.NONE ? known.withInitialized(partitions) : known,
                done);
    }

    /**
     * Deletes the states of topics of an empty group.
     *
     * @param answer gets the error of each topic for which the group had a state
     */
    public void delete(Predicate<Uuid> isChosen, Consumer<Result<Map<Uuid, ErrorCode>>> answer) {
        ifEmpty(answer, done -> {
            Set<Uuid> topics = group.state().partitions().topics();
            topics.removeIf(isChosen.negate());
            MetadataImage image = broker.image().get();
            run(
                    group.change().partitions(known -> known.withDeleting(topics)),
                    keys(ShareGroupChange.partitionsOf(topics.stream()
                            .flatMap(topicId -> image.topic(topicId).stream())
                            .toList())),
                    broker.deleter(),
                    (known, errors) -> {
                        Map<Uuid, ErrorCode> byTopic = byTopic(errors);
                        return known.without(topicId -> byTopic.get(topicId) == ErrorCode.NONE);
                    },
                    result -> done.accept(result.map(StateOperations::byTopic)));
        });
    }

    // Reference kafka#answers: DeleteGroups for a share group, after an AlterShareGroupOffsets that named only
    // partitions which do not exist | UNKNOWN_SERVER_ERROR | succeeds
    /** Deletes all states of an empty group. */
    void deleteAll(Consumer<ErrorCode> answer) {
        delete(
                topicId -> true,
                result -> answer.accept(result.fold(errors -> firstError(errors.values()), error -> error)));
    }

    private static Map<Uuid, ErrorCode> byTopic(Map<SharePartitionKey, ErrorCode> errors) {
        Map<Uuid, ErrorCode> byTopic = new TreeMap<>();
        errors.forEach(
                (key, error) -> byTopic.merge(key.topicId(), error, (first, next) -> firstError(List.of(first, next))));
        return byTopic;
    }

    private static ErrorCode firstError(Collection<ErrorCode> errors) {
        return errors.stream()
                .filter(error -> error != ErrorCode.NONE)
                .findFirst()
                .orElse(ErrorCode.NONE);
    }

    private List<SharePartitionKey> keys(Assignment partitions) {
        List<SharePartitionKey> keys = new ArrayList<>();
        partitions
                .partitions()
                .forEach((topicId, indexes) ->
                        indexes.forEach(index -> keys.add(new SharePartitionKey(group.groupId(), topicId, index))));
        return keys;
    }

    /** Takes the three steps of an operation. */
    private void run(
            ShareGroupChange intention,
            Collection<SharePartitionKey> keys,
            BiConsumer<SharePartitionKey, Consumer<ApiError>> act,
            BiFunction<KnownPartitions, Map<SharePartitionKey, ErrorCode>, KnownPartitions> outcome,
            Consumer<Result<Map<SharePartitionKey, ErrorCode>>> done) {
        group.write(intention, error -> {
            if (error != ErrorCode.NONE) {
                done.accept(new Result.Refused<>(error));
                return;
            }
            Answers.gather(keys, act, answers -> {
                Map<SharePartitionKey, ErrorCode> errors = new LinkedHashMap<>();
                keys.forEach(key -> errors.put(key, answers.get(errors.size()).error()));
                group.write(
                        group.change().partitions(known -> outcome.apply(known, errors)),
                        written -> done.accept(Result.of(written, errors)));
            });
        });
    }

    private <T> void ifEmpty(Consumer<Result<T>> answer, Consumer<Consumer<Result<T>>> operation) {
        inTurn(answer, done -> {
            if (group.hasMembers()) {
                done.accept(new Result.Refused<>(ErrorCode.NON_EMPTY_GROUP));
            } else {
                operation.accept(done);
            }
        });
    }

    private <T> void inTurn(Consumer<T> answer, Consumer<Consumer<T>> operation) {
        operations.add(() -> operation.accept(result -> {
            answer.accept(result);
            operations.remove();
            Optional.ofNullable(operations.peek()).ifPresent(Runnable::run);
        }));
        if (operations.size() == 1) {
            operations.element().run();
        }
    }
}
