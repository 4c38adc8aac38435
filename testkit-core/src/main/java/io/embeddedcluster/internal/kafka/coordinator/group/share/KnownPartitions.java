package io.embeddedcluster.internal.kafka.coordinator.group.share;

import io.embeddedcluster.internal.kafka.coordinator.group.assignor.Assignment;
import io.embeddedcluster.internal.kafka.model.Uuid;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * The share-partitions for which the share coordinators have a state, or may have one.
 *
 * @param initializing the group coordinator has asked for their states, and has no answer yet
 * @param initialized they have a state, so members can get them
 * @param deleting the topics whose states must be deleted
 */
record KnownPartitions(Assignment initializing, Assignment initialized, Set<Uuid> deleting) {

    static final KnownPartitions NONE = new KnownPartitions(Assignment.NONE, Assignment.NONE, Set.of());

    KnownPartitions {
        deleting = Collections.unmodifiableSortedSet(new TreeSet<>(deleting));
    }

    /** {@return the ids of all topics} */
    Set<Uuid> topics() {
        Set<Uuid> topics = new TreeSet<>(deleting);
        topics.addAll(initializing.plus(initialized).partitions().keySet());
        return topics;
    }

    KnownPartitions withInitializing(Assignment more) {
        Set<Uuid> left = new TreeSet<>(deleting);
        left.removeAll(more.partitions().keySet());
        return new KnownPartitions(initializing.plus(more), initialized, left);
    }

    KnownPartitions withInitialized(Assignment more) {
        return new KnownPartitions(initializing.minus(more), initialized.plus(more.sharedWith(initializing)), deleting);
    }

    KnownPartitions withDeleting(Set<Uuid> topics) {
        KnownPartitions others = without(topics::contains);
        Set<Uuid> all = new TreeSet<>(deleting);
        all.addAll(topics);
        return new KnownPartitions(others.initializing, others.initialized, all);
    }

    KnownPartitions without(Predicate<Uuid> isGone) {
        Set<Uuid> left = new TreeSet<>(deleting);
        left.removeIf(isGone);
        BiPredicate<Uuid, Integer> stays = (topicId, partition) -> !isGone.test(topicId);
        return new KnownPartitions(initializing.filter(stays), initialized.filter(stays), left);
    }
}
