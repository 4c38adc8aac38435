package io.embeddedcluster.internal.kafka.coordinator.streams.topology;

import io.embeddedcluster.internal.kafka.coordinator.streams.task.Task;
import io.embeddedcluster.internal.kafka.coordinator.streams.task.Tasks;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.model.ApiError;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupTopologyValue.TopicInfo;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * The tasks and internal topics of a topology, for the present topics of the cluster.
 *
 * @param hash the {@linkplain Topology#hash hash} of these topics
 * @param tasks all tasks as active tasks, and those with state also as standby tasks; none if there is an obstacle
 * @param partitionCounts the number of partitions of each internal topic
 * @param missing the internal topics that the coordinator must create
 * @param obstacle why the application cannot run now; null if it can
 * @param error NONE, or why the topology can never run
 */
public record Layout(
        long hash,
        Tasks tasks,
        SortedMap<String, Integer> partitionCounts,
        List<TopicInfo> missing,
        @Nullable StreamsStatus obstacle,
        ApiError error) {
    /** Returns the layout of a topology. */
    public static Layout of(Topology topology, MetadataImage image) {
        return new LayoutPlanner(topology, image).plan();
    }

    /** {@return whether members can get tasks} */
    public boolean isReady() {
        return obstacle == null && error.error() == ErrorCode.NONE;
    }

    /** Returns the number of partitions that an internal topic must have. */
    public int partitionCount(TopicInfo topic) {
        return partitionCounts.getOrDefault(topic.name(), topic.partitions());
    }

    /** Returns Kafka's message for the first of these tasks that the topology does not have. */
    public Optional<String> complaint(String subtopologyId, List<Integer> partitions) {
        int taskCount = tasks.active()
                .subSet(new Task(subtopologyId, 0), new Task(subtopologyId, Integer.MAX_VALUE))
                .size();
        return taskCount == 0
                ? Optional.of("Subtopology " + subtopologyId + " does not exist in the topology.")
                : partitions.stream()
                        .filter(partition -> partition < 0 || partition >= taskCount)
                        .findFirst()
                        .map(partition -> "Task " + partition + " for subtopology " + subtopologyId
                                + " is invalid. Number of tasks for this subtopology: " + taskCount);
    }
}
