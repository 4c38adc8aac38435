package io.embeddedcluster.internal.kafka.coordinator.sharestate;

import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRecord;
import io.embeddedcluster.internal.kafka.coordinator.CoordinatorShard;
import io.embeddedcluster.internal.kafka.coordinator.ShardContext;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.model.ApiError;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.rules.ShareRules;
import io.embeddedcluster.internal.kafka.wire.message.ShareSnapshotValue;
import io.embeddedcluster.internal.kafka.wire.message.ShareUpdateKey;
import io.embeddedcluster.internal.kafka.wire.message.ShareUpdateValue;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The share-partitions in one partition of {@code __share_group_state}. The log has a snapshot of each share-partition, and then updates.
 * The topic is not compacted: the shard writes new snapshots from time to time, and deletes the records before them.
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-932%3A+Queues+for+Kafka KIP-932
 */
public final class ShareStateShard implements CoordinatorShard {

    private final ShardContext context;
    private final BrokerConfig config;
    private final Supplier<MetadataImage> image;
    private final ShareRules rules;
    private final Map<SharePartitionKey, Stored> stored = new LinkedHashMap<>();
    private boolean isPruningDue;

    public ShareStateShard(ShardContext context, BrokerConfig config, Supplier<MetadataImage> image, ShareRules rules) {
        this.context = context;
        this.config = config;
        this.image = image;
        this.rules = rules;
    }

    @Override
    public void replay(CoordinatorRecord record) {
        SharePartitionKey key = StateRecords.keyOf(record);
        if (record.kind() == ShareUpdateKey.TYPE.apiKey()) {
            ShareState update = StateRecords.stateOf(Objects.requireNonNull(record.valueAs(ShareUpdateValue.TYPE)));
            stored.computeIfPresent(key, (same, before) -> before.after(update));
            return;
        }
        ShareSnapshotValue snapshot = record.valueAs(ShareSnapshotValue.TYPE);
        if (snapshot == null) {
            stored.remove(key);
        } else {
            Stored before = stored.get(key);
            int newest = Math.max(snapshot.leaderEpoch(), before == null ? 0 : before.newestLeaderEpoch());
            stored.put(key, new Stored(StateRecords.stateOf(snapshot), snapshot.snapshotEpoch(), 0, newest));
        }
    }

    @Override
    public void begin() {
        topicsDeleted();
    }

    @Override
    public void end() {
        // Only the context has waiting requests.
    }

    /** Deletes the state of the topics that were deleted. */
    public void topicsDeleted() {
        for (SharePartitionKey key : List.copyOf(stored.keySet())) {
            if (image.get().topicDeletions().contains(key.topicId())) {
                append(StateRecords.tombstone(key));
            }
        }
    }

    /** {@return the state of a share-partition, including changes that are not committed yet} */
    public Optional<ShareState> find(SharePartitionKey key) {
        return Optional.ofNullable(stored.get(key)).map(Stored::state);
    }

    void initialize(SharePartitionKey key, ShareState initial, Consumer<StateAnswer> answer) {
        if (initial.stateEpoch() < 0) {
            answer.accept(StateAnswer.negative("state epoch"));
        } else if (find(key)
                .filter(state -> state.stateEpoch() > initial.stateEpoch())
                .isPresent()) {
            answer.accept(StateAnswer.of(ErrorCode.FENCED_STATE_EPOCH));
        } else {
            answer(key, () -> append(snapshot(key, initial)), ShareState.EMPTY, answer);
        }
    }

    /** A read by a new leader is written down, so that the old leader is fenced from then on. */
    void read(SharePartitionKey key, ShareState asked, Consumer<StateAnswer> answer) {
        withState(key, asked, "Read", answer, before -> {
            ShareState state = before.state();
            ShareState update = new ShareState(
                    state.stateEpoch(), asked.leaderEpoch(), state.startOffset(), state.completeCount(), List.of());
            answer(
                    key,
                    () -> asked.leaderEpoch() == before.newestLeaderEpoch()
                            ? ErrorCode.NONE
                            : update(key, before, update),
                    state,
                    answer);
        });
    }

    void write(SharePartitionKey key, ShareState change, Consumer<StateAnswer> answer) {
        withState(
                key,
                change,
                "Write",
                answer,
                before -> answer(
                        key,
                        () -> change.stateEpoch() < before.state().stateEpoch()
                                ? ErrorCode.FENCED_STATE_EPOCH
                                : update(key, before, before.state().updateFor(change)),
                        ShareState.EMPTY,
                        answer));
    }

    void delete(SharePartitionKey key, Consumer<StateAnswer> answer) {
        answer(
                key,
                () -> stored.containsKey(key) ? append(StateRecords.tombstone(key)) : ErrorCode.NONE,
                ShareState.EMPTY,
                answer);
    }

    void summarize(SharePartitionKey key, Consumer<StateAnswer> answer) {
        answer(key, () -> ErrorCode.NONE, find(key).orElse(ShareState.NONE), answer);
    }

    private void withState(
            SharePartitionKey key,
            ShareState asked,
            String operation,
            Consumer<StateAnswer> answer,
            Consumer<Stored> serve) {
        Stored found = stored.get(key);
        if (asked.leaderEpoch() < 0 || asked.stateEpoch() < 0) {
            answer.accept(StateAnswer.negative(asked.leaderEpoch() < 0 ? "leader epoch" : "state epoch"));
        } else if (found == null) {
            answer.accept(StateAnswer.refused(
                    ErrorCode.INVALID_REQUEST, operation + " operation on uninitialized share partition not allowed."));
        } else if (rules.isFenced(asked.leaderEpoch(), found.newestLeaderEpoch())) {
            answer.accept(StateAnswer.of(ErrorCode.FENCED_LEADER_EPOCH));
        } else {
            serve.accept(found);
        }
    }

    private ErrorCode update(SharePartitionKey key, Stored before, ShareState update) {
        if (before.updateCount() < config.intValue("share.coordinator.snapshot.update.records.per.snapshot")) {
            return append(StateRecords.update(key, before.snapshotEpoch(), update));
        }
        return append(
                snapshot(key, rules.snapshotsEarlierUpdates() ? before.state().after(update) : update));
    }

    private CoordinatorRecord snapshot(SharePartitionKey key, ShareState state) {
        Stored before = stored.get(key);
        return StateRecords.snapshot(key, before == null ? 0 : before.snapshotEpoch() + 1, state, context.wallMillis());
    }

    private ErrorCode append(CoordinatorRecord record) {
        ErrorCode error = context.append(List.of(record));
        if (error == ErrorCode.NONE) {
            replay(record);
        }
        if (!isPruningDue) {
            isPruningDue = true;
            context.schedule(
                    Duration.ofMillis(config.intValue("share.coordinator.state.topic.prune.interval.ms")), this::prune);
        }
        return error;
    }

    /** Makes the change if the partition exists, and answers when it is committed. */
    private void answer(
            SharePartitionKey key, Supplier<ErrorCode> change, ShareState state, Consumer<StateAnswer> answer) {
        ErrorCode error = key.find(image.get()).isPresent() ? change.get() : ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
        if (error != ErrorCode.NONE) {
            answer.accept(StateAnswer.of(error));
            return;
        }
        context.whenCommitted(result -> answer.accept(
                result == ErrorCode.NONE ? new StateAnswer(ApiError.NONE, state) : StateAnswer.of(result)));
    }

    // Reference kafka#logs-and-memory: Our share coordinator cleans up `__share_group_state` by writing a snapshot of
    // the state of each partition, and then deleting all earlier records.
    private void prune() {
        context.replaceLog(() -> List.copyOf(stored.entrySet()).stream()
                .allMatch(entry ->
                        append(snapshot(entry.getKey(), entry.getValue().state())) == ErrorCode.NONE));
        isPruningDue = false;
    }

    /**
     * One share-partition.
     *
     * @param updateCount the number of updates since the snapshot
     * @param newestLeaderEpoch fences older leaders, even after the state was initialized again
     */
    private record Stored(ShareState state, int snapshotEpoch, int updateCount, int newestLeaderEpoch) {

        Stored after(ShareState update) {
            return new Stored(
                    state.after(update),
                    snapshotEpoch,
                    updateCount + 1,
                    Math.max(newestLeaderEpoch, update.leaderEpoch()));
        }
    }
}
