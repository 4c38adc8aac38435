package io.embeddedcluster.internal.kafka.coordinator.group.assignor;

import io.embeddedcluster.internal.kafka.model.Uuid;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Function;

/**
 * A set of partitions. It is immutable, and contains no topic without partitions.
 *
 * @param partitions partition numbers; the key is the topic id
 */
public record Assignment(SortedMap<Uuid, SortedSet<Integer>> partitions) {

    /** No partitions. */
    public static final Assignment NONE = new Assignment(new TreeMap<>());

    /** Copies the partitions. */
    public Assignment {
        TreeMap<Uuid, SortedSet<Integer>> copy = new TreeMap<>();
        partitions.forEach((topicId, ofTopic) -> {
            if (!ofTopic.isEmpty()) {
                copy.put(topicId, Collections.unmodifiableSortedSet(new TreeSet<>(ofTopic)));
            }
        });
        partitions = Collections.unmodifiableSortedMap(copy);
    }

    /** Reads an assignment from a message. Each message has its own class for the partitions of a topic. */
    public static <T> Assignment of(
            Collection<T> topics, Function<T, Uuid> topicId, Function<T, Collection<Integer>> partitions) {
        TreeMap<Uuid, SortedSet<Integer>> read = new TreeMap<>();
        topics.forEach(topic -> read.computeIfAbsent(topicId.apply(topic), id -> new TreeSet<>())
                .addAll(partitions.apply(topic)));
        return new Assignment(read);
    }

    /** {@return one entry of a message for each topic} */
    public <T> List<T> byTopic(BiFunction<Uuid, List<Integer>, T> entry) {
        return partitions.entrySet().stream()
                .map(topic -> entry.apply(topic.getKey(), List.copyOf(topic.getValue())))
                .toList();
    }

    /** {@return whether there is no partition} */
    public boolean isEmpty() {
        return partitions.isEmpty();
    }

    /** {@return how many partitions there are} */
    public int size() {
        return partitions.values().stream().mapToInt(ofTopic -> ofTopic.size()).sum();
    }

    /** {@return whether this set contains the partition} */
    public boolean contains(Uuid topicId, int partition) {
        SortedSet<Integer> ofTopic = partitions.get(topicId);
        return ofTopic != null && ofTopic.contains(partition);
    }

    /** {@return whether the other set contains all these partitions} */
    public boolean isPartOf(Assignment others) {
        return minus(others).isEmpty();
    }

    /** {@return the partitions that both sets contain} */
    public Assignment sharedWith(Assignment others) {
        return filter(others::contains);
    }

    /** {@return the partitions that the other set does not contain} */
    public Assignment minus(Assignment others) {
        return filter((topicId, partition) -> !others.contains(topicId, partition));
    }

    /** {@return the partitions of both sets} */
    public Assignment plus(Assignment others) {
        TreeMap<Uuid, SortedSet<Integer>> all = new TreeMap<>();
        partitions.forEach((topicId, ofTopic) -> all.put(topicId, new TreeSet<>(ofTopic)));
        others.partitions.forEach((topicId, ofTopic) ->
                all.computeIfAbsent(topicId, id -> new TreeSet<>()).addAll(ofTopic));
        return new Assignment(all);
    }

    /** {@return the partitions that match} */
    public Assignment filter(BiPredicate<Uuid, Integer> isWanted) {
        TreeMap<Uuid, SortedSet<Integer>> wanted = new TreeMap<>();
        partitions.forEach((topicId, ofTopic) -> {
            TreeSet<Integer> left = new TreeSet<>(ofTopic);
            left.removeIf(partition -> !isWanted.test(topicId, partition));
            wanted.put(topicId, left);
        });
        return new Assignment(wanted);
    }
}
