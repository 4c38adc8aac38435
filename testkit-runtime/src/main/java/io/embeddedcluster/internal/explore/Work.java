package io.embeddedcluster.internal.explore;

import io.embeddedcluster.internal.catalog.MessageCounts;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.moment.Occurrence;
import io.embeddedcluster.internal.moment.StepLog;
import io.embeddedcluster.internal.moment.StepLog.Form;
import io.embeddedcluster.internal.world.JoinedWorld;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Counts what one run has done until some time.
 *
 * @param steps by the name of their kind, in the order of their first steps
 * @param messages by the name of their topic or queue
 */
record Work(Map<String, Steps> steps, Map<String, MessageCounts> messages) implements Serializable {

    /**
     * The steps of one kind.
     *
     * @param isWork as in {@link StepLog.Kind}, like the moment
     * @param isExact false if the number depends on how a client batches its messages, or on its rollbacks
     */
    record Steps(String moment, Form form, int count, RequestRole role, boolean isWork, boolean isExact)
            implements Serializable {
        String kind() {
            return form.kindOf(moment);
        }

        boolean isRead() {
            return role == RequestRole.READS || role == RequestRole.RECEIVES;
        }

        boolean isWrite() {
            return isWork && isExact && (role == RequestRole.WRITES || role == RequestRole.SENDS);
        }
    }

    /** Counts the steps until a time of {@link System#nanoTime}, and the present messages. */
    static Work of(JoinedWorld world, StepLog log, long untilNanos) {
        Map<String, MessageCounts> messages = new TreeMap<>();
        Set<ClusterParts> counting = new HashSet<>();
        for (ClusterParts member : world.members()) {
            world.messageCounts(member).forEach((name, counts) -> {
                counting.add(member);
                messages.merge(
                        Occurrence.general(name),
                        counts,
                        (one, other) -> new MessageCounts(
                                one.storedCount() + other.storedCount(), one.waitingCount() + other.waitingCount()));
            });
        }
        Map<String, Steps> steps = new LinkedHashMap<>();
        for (StepLog.Kind kind : log.kinds()) {
            boolean isBatched = kind.role() == RequestRole.RECEIVES
                    || (kind.role() == RequestRole.SENDS && counting.contains(kind.member()));
            int count = kind.countUntil(untilNanos);
            if (count > 0) {
                steps.put(
                        kind.name(),
                        new Steps(
                                kind.moment(),
                                kind.form(),
                                count,
                                kind.role(),
                                kind.isWork(),
                                !isBatched && !kind.awaitsCommit()));
            }
        }
        return new Work(steps, messages);
    }

    /** The run must have this kind. */
    Steps stepsOf(String kind) {
        return Objects.requireNonNull(steps.get(kind));
    }

    int count(String kind) {
        return Optional.ofNullable(steps.get(kind)).map(Steps::count).orElse(0);
    }

    /** {@return whether the run has steps of a kind, and they have this form} */
    boolean has(String kind, Form form) {
        return Optional.ofNullable(steps.get(kind))
                .filter(some -> some.form() == form)
                .isPresent();
    }

    MessageCounts messagesOf(String name) {
        return messages.getOrDefault(name, new MessageCounts(0, 0));
    }

    /** {@return how many messages each topic and queue has got, and how often each other write and each effect has come} */
    Map<String, Long> writes() {
        Map<String, Long> writes = new LinkedHashMap<>();
        steps.forEach((name, some) -> {
            if (some.isWrite()) {
                writes.put(name, (long) some.count());
            }
        });
        messages.forEach((name, counts) -> {
            if (counts.storedCount() > 0) {
                writes.put(name, counts.storedCount());
            }
        });
        return writes;
    }

    /** {@return the {@link #writes}, and how often the servers have sent a message of each queue to a consumer} */
    Map<String, Long> writesAndDeliveries() {
        Map<String, Long> all = writes();
        steps.forEach((name, some) -> {
            if (some.role() == RequestRole.DELIVERS) {
                all.put(name, (long) some.count());
            }
        });
        return all;
    }

    /** {@return the kinds of reads that have begun after the last kind of write} */
    List<String> finalReads() {
        List<String> reads = new ArrayList<>();
        steps.forEach((name, some) -> {
            if (some.isRead()) {
                reads.add(some.moment());
            } else if (some.isWork()) {
                reads.clear();
            }
        });
        return reads;
    }

    /** {@return whether a name of {@link #writes} is a place for messages} */
    boolean takesMessages(String name) {
        return messages.containsKey(name)
                || Optional.ofNullable(steps.get(name))
                        .filter(some -> some.role() == RequestRole.SENDS)
                        .isPresent();
    }
}
