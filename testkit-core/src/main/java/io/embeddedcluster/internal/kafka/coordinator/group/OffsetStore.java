package io.embeddedcluster.internal.kafka.coordinator.group;

import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRecord;
import io.embeddedcluster.internal.kafka.coordinator.ShardContext;
import io.embeddedcluster.internal.kafka.metadata.TopicDeletions;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.Result;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.model.Uuid;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Commits, reads and deletes the offsets of the groups in one shard. {@link GroupOffsets} has the state. */
public final class OffsetStore {

    private final ShardContext context;
    private final GroupSettings settings;
    private final GroupRegistry groups;
    private final GroupOffsets offsets;

    OffsetStore(ShardContext context, GroupSettings settings, GroupRegistry groups, GroupOffsets offsets) {
        this.context = context;
        this.settings = settings;
        this.groups = groups;
        this.offsets = offsets;
    }

    /**
     * Commits all offsets or none. Offsets with too long metadata are refused, and do not prevent the others.
     *
     * @param generation the generation or member epoch; -1 if the client is not a member
     * @param answer gets the error of each partition when the offsets are committed
     */
    public void commit(
            String groupId,
            MemberIdentity identity,
            int generation,
            SortedMap<TopicPartition, CommittedOffset> wanted,
            Consumer<SortedMap<TopicPartition, ErrorCode>> answer) {
        commit(
                groupId,
                checkCommit(groupId, identity, generation, wanted.keySet(), false),
                wanted,
                context::append,
                (partition, offset) -> offsets.commit(groupId, partition, offset),
                answer);
    }

    /** As above, but the offsets take effect when the producer's transaction is committed. */
    public void commitInTransaction(
            String groupId,
            MemberIdentity identity,
            int generation,
            long producerId,
            short producerEpoch,
            SortedMap<TopicPartition, CommittedOffset> wanted,
            Consumer<SortedMap<TopicPartition, ErrorCode>> answer) {
        commit(
                groupId,
                checkCommitInTransaction(groupId, identity, generation, wanted.keySet()),
                wanted,
                records -> context.appendInTransaction(records, producerId, producerEpoch),
                (partition, offset) -> offsets.commitInTransaction(producerId, groupId, partition, offset),
                answer);
    }

    /** KIP-447: a producer may name the member that it commits for. If it names none, there is nothing to check. */
    private ErrorCode checkCommitInTransaction(
            String groupId, MemberIdentity identity, int generation, Set<TopicPartition> partitions) {
        boolean namesMember = generation >= 0 || !identity.memberId().isEmpty() || identity.instanceId() != null;
        boolean keepsOffsets = groups.find(groupId).map(Group::keepsOffsets).orElse(true);
        return namesMember || !keepsOffsets
                ? checkCommit(groupId, identity, generation, partitions, true)
                : ErrorCode.NONE;
    }

    private ErrorCode checkCommit(
            String groupId,
            MemberIdentity identity,
            int generation,
            Set<TopicPartition> partitions,
            boolean inTransaction) {
        return groups.find(groupId)
                .map(group -> group.checkCommit(identity, generation, partitions, inTransaction))
                // A client that assigns partitions to itself creates its group with the first commit.
                .orElse(generation < 0 ? ErrorCode.NONE : ErrorCode.GROUP_ID_NOT_FOUND);
    }

    private void commit(
            String groupId,
            ErrorCode error,
            SortedMap<TopicPartition, CommittedOffset> wanted,
            Function<List<CoordinatorRecord>, ErrorCode> append,
            BiConsumer<TopicPartition, CommittedOffset> keep,
            Consumer<SortedMap<TopicPartition, ErrorCode>> answer) {
        SortedMap<TopicPartition, ErrorCode> results = new TreeMap<>();
        List<CoordinatorRecord> records = new ArrayList<>();
        SortedMap<TopicPartition, CommittedOffset> accepted = new TreeMap<>();
        wanted.forEach((partition, offset) -> {
            boolean isTooLong = offset.metadata().length() > settings.maxMetadataBytes();
            results.put(partition, error == ErrorCode.NONE && isTooLong ? ErrorCode.OFFSET_METADATA_TOO_LARGE : error);
            if (error == ErrorCode.NONE && !isTooLong) {
                accepted.put(partition, offset);
                records.add(GroupRecords.offset(groupId, partition, offset));
            }
        });
        ErrorCode appended = records.isEmpty() ? ErrorCode.NONE : append.apply(records);
        if (error == ErrorCode.NONE && appended == ErrorCode.NONE) {
            groups.addIfAbsent(groupId);
        }
        if (records.isEmpty() || appended != ErrorCode.NONE) {
            accepted.keySet().forEach(partition -> results.put(partition, appended));
            answer.accept(results);
            return;
        }
        accepted.forEach(keep);
        context.whenCommitted(committed -> {
            accepted.keySet().forEach(partition -> results.put(partition, committed));
            answer.accept(results);
        });
    }

    /**
     * Checks whether a client may read the offsets of a group.
     *
     * @param memberId the member id; null if the client does not claim to be a member
     */
    public ErrorCode checkFetch(String groupId, @Nullable String memberId, int epoch) {
        return groups.find(groupId)
                .map(group -> group.checkFetch(memberId, epoch))
                .orElse(ErrorCode.NONE);
    }

    /** Reads the offsets that a group has committed. Answers when no change of the coordinator can undo them. */
    public void fetch(String groupId, Consumer<Result<SortedMap<TopicPartition, CommittedOffset>>> answer) {
        SortedMap<TopicPartition, CommittedOffset> committed = new TreeMap<>(offsets.committed(groupId));
        context.whenCommitted(error -> answer.accept(Result.of(error, committed)));
    }

    /** {@return the partitions whose offsets an open transaction may still change} */
    public Set<TopicPartition> pending(String groupId) {
        return context.rules().holdBackPendingOffsets() ? offsets.pending(groupId) : Set.of();
    }

    /** {@return the offsets that a group has committed, including offsets that a change of the coordinator may undo} */
    public SortedMap<TopicPartition, CommittedOffset> committed(String groupId) {
        return offsets.committed(groupId);
    }

    /**
     * Deletes committed offsets of a group.
     *
     * @param results NONE for each partition whose offset is to be deleted. This method replaces it with GROUP_SUBSCRIBED_TO_TOPIC if
     *     members subscribe to the topic
     * @param answer gets the error of the group as a whole
     */
    public void delete(String groupId, SortedMap<TopicPartition, ErrorCode> results, Consumer<ErrorCode> answer) {
        Optional<Group> group = groups.find(groupId).filter(Group::keepsOffsets);
        Optional<Set<String>> subscribed = group.flatMap(Group::subscribedTopics);
        if (subscribed.isEmpty()) {
            answer.accept(group.isEmpty() ? ErrorCode.GROUP_ID_NOT_FOUND : ErrorCode.NON_EMPTY_GROUP);
            return;
        }
        Set<TopicPartition> known = offsets.partitions(groupId);
        Set<TopicPartition> deleted = new TreeSet<>();
        results.replaceAll((partition, error) -> {
            if (error == ErrorCode.NONE && subscribed.get().contains(partition.topic())) {
                return ErrorCode.GROUP_SUBSCRIBED_TO_TOPIC;
            }
            if (error == ErrorCode.NONE && known.contains(partition)) {
                deleted.add(partition);
            }
            return error;
        });
        delete(groupId, deleted, answer);
    }

    /** Deletes the offsets of deleted topics, so that they do not apply to later topics with the same names. */
    void deleteOffsetsOf(TopicDeletions deletions) {
        if (offsets.groups().isEmpty()) {
            return; // true for most shards
        }
        Set<Uuid> deleted = new LinkedHashSet<>(deletions.recent());
        for (String groupId : offsets.groups()) {
            delete(groupId, offsets.partitions(groupId, offset -> deleted.contains(offset.topicId())), error -> {});
        }
    }

    /** Deletes the expired offsets of all groups, and groups that then have neither members nor offsets. */
    void deleteExpired() {
        for (Group group : groups.all()) {
            Set<TopicPartition> expired = offsets.expired(group, context.wallMillis(), settings.offsetRetention());
            if (group.keepsOffsets() && !group.hasMembers() && expired.equals(offsets.partitions(group.groupId()))) {
                deleteGroup(group, error -> {});
            } else {
                delete(group.groupId(), expired, error -> {});
            }
        }
    }

    /** Deletes a group with all its offsets. */
    void deleteGroup(Group group, Consumer<ErrorCode> answer) {
        String groupId = group.groupId();
        Set<TopicPartition> known = offsets.partitions(groupId);
        List<CoordinatorRecord> records = tombstones(groupId, known);
        records.addAll(group.tombstones());
        context.write(
                records,
                () -> {
                    known.forEach(partition -> offsets.delete(groupId, partition));
                    groups.remove(groupId);
                    group.end(ErrorCode.UNKNOWN_MEMBER_ID);
                },
                answer);
    }

    private void delete(String groupId, Set<TopicPartition> deleted, Consumer<ErrorCode> answer) {
        context.write(
                tombstones(groupId, deleted),
                () -> deleted.forEach(partition -> offsets.delete(groupId, partition)),
                answer);
    }

    private static List<CoordinatorRecord> tombstones(String groupId, Set<TopicPartition> deleted) {
        List<CoordinatorRecord> records = new ArrayList<>();
        deleted.forEach(partition -> records.add(GroupRecords.offsetTombstone(groupId, partition)));
        return records;
    }
}
