package io.embeddedcluster.internal.kafka.simulation;

import io.embeddedcluster.internal.kafka.model.ErrorCode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A member of a group that reads its partitions. It commits its offsets now and then, and before it gives partitions up. */
final class CommittingConsumer implements GroupMembership.Worker, GroupMember {

    private static final Duration RETRY_PAUSE = Duration.ofMillis(25);

    private final BrokerClient client;
    private final GroupPromises promises;
    private final GroupMembership membership;
    private final CommittedOffsets offsets;
    private final Map<Partition, PartitionReader> readers = new TreeMap<>();
    private final Map<Partition, Long> committed = new TreeMap<>();
    private @Nullable MemberGeneration generation;
    /** Rises with each new assignment, so that an answer that belongs to an older assignment is recognized. */
    private int assignment;

    CommittingConsumer(
            BrokerClient client,
            GroupProtocol protocol,
            String groupId,
            String topic,
            @Nullable String instanceId,
            GroupPromises promises) {
        this(client, promises, worker -> protocol.member(client, groupId, topic, instanceId, worker));
    }

    CommittingConsumer(
            BrokerClient client, GroupPromises promises, Function<GroupMembership.Worker, GroupMembership> protocol) {
        this.client = client;
        this.promises = promises;
        membership = protocol.apply(this);
        offsets = new CommittedOffsets(membership, promises);
        membership.join();
    }

    @Override
    public GroupMembership membership() {
        return membership;
    }

    @Override
    public Map<Partition, Long> committed() {
        return committed;
    }

    @Override
    public void begin(MemberGeneration begun, List<Partition> partitions) {
        drop();
        generation = begun;
        partitions.forEach(partition -> promises.assigned(begun, partition));
        if (!partitions.isEmpty()) {
            fetchOffsets(partitions, assignment);
        }
    }

    private void fetchOffsets(List<Partition> partitions, int of) {
        offsets.fetch(partitions, (found, error) -> {
            if (assignment != of) {
                return;
            }
            if (error != ErrorCode.NONE) {
                membership.onError(error);
                later(RETRY_PAUSE, of, () -> fetchOffsets(partitions, of));
                return;
            }
            committed.putAll(found);
            found.forEach((partition, offset) -> {
                PartitionReader reader = new PartitionReader(client, partition, offset);
                readers.put(partition, reader);
                read(reader, of);
            });
            commitLater(of);
        });
    }

    private void later(Duration delay, int of, Runnable task) {
        client.host().timers().schedule(delay, () -> {
            if (assignment == of) {
                task.run();
            }
        });
    }

    private void read(PartitionReader reader, int of) {
        reader.poll(records -> {
            if (assignment == of) {
                records.forEach(record -> promises.delivered(reader.partition(), record.offset()));
                read(reader, of);
            }
        });
    }

    private void commitLater(int of) {
        later(Duration.ofMillis(client.random().nextInt(30, 120)), of, () -> commit(() -> commitLater(of)));
    }

    /** Commits offsets that are not committed yet. Runs {@code done} in any case. */
    private void commit(Runnable done) {
        Map<Partition, Long> news = new TreeMap<>();
        readers.forEach((partition, reader) -> {
            if (reader.position() > committed.getOrDefault(partition, 0L)) {
                news.put(partition, reader.position());
            }
        });
        if (news.isEmpty()) {
            done.run();
            return;
        }
        int of = assignment;
        offsets.commit(generation, news, error -> {
            if (assignment == of && error == ErrorCode.NONE) {
                committed.putAll(news);
            } else if (assignment == of) {
                membership.onError(error);
            }
            done.run();
        });
    }

    @Override
    public void finish(Runnable done) {
        commit(() -> {
            drop();
            done.run();
        });
    }

    @Override
    public void drop() {
        assignment++;
        readers.clear();
        committed.clear();
    }

    @Override
    public String toString() {
        return membership + " committed=" + committed;
    }
}
