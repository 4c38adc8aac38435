package io.embeddedcluster.internal.kafka.coordinator.streams.task;

import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The tasks of a member. Kafka 4.4 never assigns warm-up tasks.
 *
 * @param active the member processes the records of these tasks
 * @param standby the member keeps a copy of the state of these tasks
 */
public record Tasks(SortedSet<Task> active, SortedSet<Task> standby) {
    /** No tasks. */
    public static final Tasks NONE = new Tasks(new TreeSet<>(), new TreeSet<>());

    /** Keeps its own copies of the sets. */
    public Tasks {
        active = Collections.unmodifiableSortedSet(new TreeSet<>(active));
        standby = Collections.unmodifiableSortedSet(new TreeSet<>(standby));
    }

    /** {@return whether there is no task in any role} */
    public boolean isEmpty() {
        return active.isEmpty() && standby.isEmpty();
    }

    /** Returns these tasks and the others. */
    public Tasks plus(Tasks other) {
        return new Tasks(union(active, other.active), union(standby, other.standby));
    }

    /** Returns these tasks, except those that the others have in the same role. */
    public Tasks minus(Tasks other) {
        return filter(task -> !other.active.contains(task), task -> !other.standby.contains(task));
    }

    Tasks filter(Predicate<Task> keepsActive, Predicate<Task> keepsStandby) {
        return new Tasks(only(active, keepsActive), only(standby, keepsStandby));
    }

    boolean overlaps(Tasks other) {
        return !Collections.disjoint(active, other.active) || !Collections.disjoint(standby, other.standby);
    }

    private static SortedSet<Task> union(SortedSet<Task> some, SortedSet<Task> more) {
        SortedSet<Task> all = new TreeSet<>(some);
        all.addAll(more);
        return all;
    }

    private static SortedSet<Task> only(SortedSet<Task> tasks, Predicate<Task> keeps) {
        return tasks.stream().filter(keeps).collect(Collectors.toCollection(TreeSet::new));
    }
}
