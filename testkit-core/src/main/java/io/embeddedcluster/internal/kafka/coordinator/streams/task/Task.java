package io.embeddedcluster.internal.kafka.coordinator.streams.task;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;

/** The work of one subtopology on the partitions with one number of its source topics. */
public record Task(String subtopologyId, int partition) implements Comparable<Task> {
    @Override
    public int compareTo(Task other) {
        int order = subtopologyId.compareTo(other.subtopologyId);
        return order != 0 ? order : Integer.compare(partition, other.partition);
    }

    /** Reads tasks from a message. Each message has its own class for the tasks of a subtopology. */
    public static <T> SortedSet<Task> read(
            List<T> listed, Function<T, String> subtopologyId, Function<T, List<Integer>> partitions) {
        SortedSet<Task> tasks = new TreeSet<>();
        for (T each : listed) {
            partitions.apply(each).forEach(partition -> tasks.add(new Task(subtopologyId.apply(each), partition)));
        }
        return tasks;
    }

    /** Lists tasks for a message, with one element for the partitions of each subtopology. */
    public static <T> List<T> list(SortedSet<Task> tasks, BiFunction<String, List<Integer>, T> element) {
        Map<String, List<Integer>> partitions = new TreeMap<>();
        tasks.forEach(task -> partitions
                .computeIfAbsent(task.subtopologyId, id -> new ArrayList<>())
                .add(task.partition));
        return partitions.entrySet().stream()
                .map(each -> element.apply(each.getKey(), each.getValue()))
                .toList();
    }

    /** {@return the name that Kafka Streams has for this task, such as {@code 0_3}} */
    @Override
    public String toString() {
        return subtopologyId + "_" + partition;
    }
}
