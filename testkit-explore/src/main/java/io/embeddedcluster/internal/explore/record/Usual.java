package io.embeddedcluster.internal.explore.record;

import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.catalog.WorkKind;
import io.embeddedcluster.internal.config.Limit;
import java.io.Serializable;
import java.time.Duration;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The facts that the two runs without faults have observed.
 *
 * @param works of each run: its counts at rest, and what was due when its test method ended
 * @param background the steps, topics and queues that an idle application still adds to; null if no run had the time to learn them
 * @param findings the names of the findings in the histories
 * @param givenUpCount as in {@link Traces}; the lower number of the runs
 * @param states the different states at rest
 * @param gap the longest time without progress; the lower time of the runs, because a slow start of one run must not count
 * @param inputCount how many requests with input of the test the servers have handled
 * @param lineAfterLoops from which on the test method has surely left each loop in which it sends and waits; zero without such a loop
 * @param reads as in {@link TestReads#names}; null if the runs have not watched the test
 * @param calls of two further runs without faults; null if no runs have shown the calls of the test
 */
public record Usual(
        List<Work> works,
        @Nullable Set<WorkKind> background,
        Set<FindingName> findings,
        long givenUpCount,
        List<State> states,
        Duration gap,
        OwnCalls ownCalls,
        int inputCount,
        int lineAfterLoops,
        @Nullable Set<String> reads,
        @Nullable List<TestCalls> calls)
        implements Serializable {

    /**
     * The number of requests and effects in one run of an explored test. An effect is a piece of work that your application reports,
     * such as a shipped order. With more, the runs would be too slow, so the testkit refuses to explore the test.
     */
    @Limit("Explorations")
    public static final int MOST_STEPS = 100_000;

    /** {@return the kinds of work that a complete run has, in the order of their first steps} */
    public Set<WorkKind> dueKinds() {
        return works.get(works.size() - 1).due().keySet();
    }

    /** {@return how often a kind of step has come in each run} */
    public IntSummaryStatistics countsOf(WorkKind kind) {
        return works.stream().mapToInt(work -> work.count(kind)).summaryStatistics();
    }

    /** {@return whether the test reads a place} A statement can lack the schema of its table, so the scope of a place does not count. */
    public boolean isRead(Place place) {
        String name = TestReads.nameOf(place.name());
        return place.kind() == Place.Kind.LIST
                || (reads != null && reads.contains(name))
                || (calls != null
                        && calls.stream().allMatch(sample -> sample.reads().contains(name)));
    }

    /** {@return whether an idle application adds to this kind of step, topic or queue} */
    public boolean isBackground(WorkKind kind) {
        return background != null && background.contains(kind);
    }
}
