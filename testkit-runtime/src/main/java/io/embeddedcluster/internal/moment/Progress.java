package io.embeddedcluster.internal.moment;

import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.catalog.StepName;
import io.embeddedcluster.internal.edge.Verdict;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;

/** Knows when an application has worked. A heartbeat or an endless retry is no progress, so each kind of step counts only for a while. Threading: any thread. */
public final class Progress implements Moments.Listener, AutoCloseable {

    private static final int MOST_KINDS = 2_000;
    private static final int MOST_TIMES = 100_000;
    private static final StepName FURTHER_KINDS = new StepName("", null);

    /** Says which writes, receipts and effects are progress. */
    public interface Rule {
        /**
         * Returns whether a step counts.
         *
         * @param number of the step among the steps of its kind, from 1
         */
        boolean counts(Occurrence step, StepName kind, int number);
    }

    private final Rule rule;
    private final long beginNanos = System.nanoTime();
    private final Map<StepName, Integer> numbers = new HashMap<>();
    private final NavigableSet<Long> times = new TreeSet<>();
    private long count;
    private long writeCount;
    private Runnable removal = () -> {};

    private Progress(Rule rule) {
        this.rule = rule;
    }

    /** Begins to listen. */
    public static Progress begin(Moments moments, Rule rule) {
        Progress progress = new Progress(rule);
        progress.removal = moments.listen(progress);
        return progress;
    }

    @Override
    public synchronized Optional<Verdict> at(Occurrence step) {
        boolean isWork = step.isEffect()
                || step.member().traffic().showsProgress(step.request().api());
        if (isWork && step.isStep(step.role())) {
            StepName kind = step.stepNames().get(0);
            if (rule.counts(
                    step,
                    kind,
                    numbers.merge(
                            numbers.size() < MOST_KINDS || numbers.containsKey(kind) ? kind : FURTHER_KINDS,
                            1,
                            Integer::sum))) {
                add(step.role());
            }
        }
        return Optional.empty();
    }

    private void add(RequestRole role) {
        count++;
        writeCount += role.isWrite() ? 1 : 0;
        times.add(System.nanoTime());
        if (times.size() > MOST_TIMES) {
            times.pollFirst();
        }
    }

    /** {@return the number of the steps that were progress} */
    public synchronized long count() {
        return count;
    }

    /** {@return how many of these steps were writes, sends or effects} */
    public synchronized long writeCount() {
        return writeCount;
    }

    /** {@return the time of the last progress until a time} Both are times of {@link System#nanoTime}. */
    public synchronized long lastUntil(long nanos) {
        return Objects.requireNonNullElse(times.floor(nanos), beginNanos);
    }

    @Override
    public void close() {
        removal.run();
    }
}
