package io.embeddedcluster.internal.kafka.replication;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.Timers;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Operations that wait for changes of partitions, such as a Fetch that waits for records. Kafka calls this a purgatory.
 *
 * <p>After a change of a partition, the code that made the change calls {@link #wake}. The operations that watch the partition are then
 * tried once, after the current task of the event loop. So many appends in one task cause only one try, and a try never runs in the middle
 * of other work. If an operation throws, only this operation fails.
 */
public final class DelayedOperations {

    private final Host host;
    private final LinkedHashSet<Waiting> waiting = new LinkedHashSet<>();
    private Set<TopicPartition> woken = new LinkedHashSet<>();
    private boolean scheduled;

    /** Uses the timers and the event loop of this host. */
    public DelayedOperations(Host host) {
        this.host = host;
    }

    /**
     * Tries the operation now, and lets it wait if it does not complete.
     *
     * @param partitions the partitions that the operation watches; must not change while it waits
     * @param timeout the time after which the operation {@linkplain DelayedOperation#expire expires}; not negative
     */
    public Wait tryOrWait(DelayedOperation operation, Collection<TopicPartition> partitions, Duration timeout) {
        return tryOrWait(operation, changed -> !Collections.disjoint(partitions, changed), timeout);
    }

    /**
     * Tries the operation now, and lets it wait if it does not complete.
     *
     * @param watchesAny returns whether the operation watches one of these changed partitions
     * @param timeout the time after which the operation {@linkplain DelayedOperation#expire expires}; not negative
     */
    public Wait tryOrWait(DelayedOperation operation, Predicate<Set<TopicPartition>> watchesAny, Duration timeout) {
        Waiting latest = new Waiting(operation, watchesAny);
        if (!operation.tryComplete()) {
            waiting.add(latest);
            latest.waitAtMost(operation
                    .maxWait()
                    .filter(maxWait -> maxWait.compareTo(timeout) < 0)
                    .orElse(timeout));
        }
        return latest;
    }

    /** Schedules a try of the operations that watch this partition. */
    public void wake(TopicPartition partition) {
        if (!waiting.isEmpty() && woken.add(partition) && !scheduled) {
            scheduled = true;
            host.execute(this::tryWoken);
        }
    }

    /** {@return how many operations wait} */
    public int size() {
        return waiting.size();
    }

    private void tryWoken() {
        scheduled = false;
        Set<TopicPartition> changed = woken;
        woken = new LinkedHashSet<>(2);
        // Goes through all operations. An index by partition would need a thousand entries for an operation that
        // watches a thousand partitions.
        for (Waiting one : waiting.toArray(new Waiting[0])) {
            one.tryAgain(changed);
        }
    }

    /** A handle of an operation that may be waiting. After its completion, both methods do nothing. */
    public interface Wait {

        /** Removes the operation without completing it. */
        void cancel();

        /** Ends the wait as at the timeout. */
        void expire();
    }

    private final class Waiting implements Wait {

        private final DelayedOperation operation;
        private final Predicate<Set<TopicPartition>> watchesAny;
        private Timers.@Nullable Timer timer;
        private long deadlineNanos;

        Waiting(DelayedOperation operation, Predicate<Set<TopicPartition>> watchesAny) {
            this.operation = operation;
            this.watchesAny = watchesAny;
        }

        void tryAgain(Set<TopicPartition> changed) {
            if (waiting.contains(this) && watchesAny.test(changed)) {
                guarded(() -> {
                    if (operation.tryAgain(changed)) {
                        cancel();
                    } else {
                        operation.maxWait().ifPresent(this::waitAtMost);
                    }
                });
            }
        }

        void waitAtMost(Duration time) {
            long deadline = host.clock().nanos() + time.toNanos();
            if (timer != null) {
                if (deadline >= deadlineNanos) {
                    return;
                }
                timer.cancel();
            }
            deadlineNanos = deadline;
            timer = host.timers().scheduleLoosely(time, this::expire);
        }

        @Override
        public void expire() {
            if (waiting.contains(this)) {
                cancel();
                guarded(operation::expire);
            }
        }

        private void guarded(Runnable attempt) {
            try {
                attempt.run();
            } catch (Throwable problem) {
                cancel();
                operation.fail(problem);
            }
        }

        @Override
        public void cancel() {
            waiting.remove(this);
            if (timer != null) {
                timer.cancel();
            }
        }
    }
}
