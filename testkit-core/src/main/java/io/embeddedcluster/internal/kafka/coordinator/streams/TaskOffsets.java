package io.embeddedcluster.internal.kafka.coordinator.streams;

import io.embeddedcluster.internal.kafka.coordinator.streams.task.Task;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupHeartbeatRequest.TaskOffset;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** How much state of each task the members of a {@link StreamsGroup} have reported. As in Kafka, the log does not have this. */
public final class TaskOffsets {
    private final Map<String, SortedMap<Task, Long>> reached = new TreeMap<>();
    private final Map<String, SortedMap<Task, Long>> ends = new TreeMap<>();

    TaskOffsets() {}

    void learn(StreamsHeartbeat heartbeat) {
        learn(reached, heartbeat.memberId(), heartbeat.body().taskOffsets());
        learn(ends, heartbeat.memberId(), heartbeat.body().taskEndOffsets());
    }

    private static void learn(
            Map<String, SortedMap<Task, Long>> byMember, String memberId, @Nullable List<TaskOffset> reported) {
        if (reported != null) {
            SortedMap<Task, Long> offsets = new TreeMap<>();
            reported.forEach(each -> offsets.put(new Task(each.subtopologyId(), each.partition()), each.offset()));
            byMember.put(memberId, Collections.unmodifiableSortedMap(offsets));
        }
    }

    void keep(Set<String> memberIds) {
        reached.keySet().retainAll(memberIds);
        ends.keySet().retainAll(memberIds);
    }

    /** {@return for each task, the sum of the offsets up to which a member has read its changelogs} */
    public SortedMap<Task, Long> reached(String memberId) {
        return reached.getOrDefault(memberId, Collections.emptySortedMap());
    }

    /** {@return for each task, the sum of the end offsets of its changelogs, as far as a member knows them} */
    public SortedMap<Task, Long> ends(String memberId) {
        return ends.getOrDefault(memberId, Collections.emptySortedMap());
    }
}
