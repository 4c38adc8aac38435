package io.embeddedcluster.internal.explore.plan;

import io.embeddedcluster.internal.catalog.WorkKind;
import io.embeddedcluster.internal.explore.plan.count.MomentCounts;
import io.embeddedcluster.internal.explore.record.State;
import io.embeddedcluster.internal.explore.record.TestReads;
import io.embeddedcluster.internal.explore.record.Traces;
import io.embeddedcluster.internal.explore.record.Work;
import io.embeddedcluster.internal.explore.run.hold.Hold;
import java.io.Serializable;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The result of a run without faults.
 *
 * @param countsOfSetUp the moments before the test method; null if the run has not watched this time
 * @param longestGap without progress
 * @param time of the test method, on the clock of its JVM
 * @param sources for each list of effects, a topic or queue whose messages have all had their effects there
 * @param atEnd the work until the test method has ended
 * @param population the members and sessions at this time
 * @param atRest the work until the application has come to rest
 * @param background the steps, topics and queues that an idle application still adds to, as a heartbeat does; null if the run had no time to learn them
 * @param states at rest, and after some idle time
 * @param hold that the test may bear
 * @param withoutKills why no fault can kill the application; empty if a fault can
 * @param untriedLinks the links without requests, or with requests that they cannot read, each with its reason
 * @param adviceOnData what the user must do so that each run has the same data; empty for nothing
 * @param againstSkippedTime why the application needs real time; empty if it does not
 * @param calledMethods through which the test has called its application, while the application wrote or read
 * @param reads the places that the test itself has read, as in {@link TestReads#names}
 */
public record Baseline(
        MomentCounts counts,
        @Nullable MomentCounts countsOfSetUp,
        Duration longestGap,
        Duration time,
        Map<String, String> sources,
        Work atEnd,
        int population,
        boolean hasOneClient,
        Work atRest,
        @Nullable Set<WorkKind> background,
        Traces traces,
        List<State> states,
        Hold hold,
        String withoutKills,
        List<String> untriedLinks,
        String adviceOnData,
        String againstSkippedTime,
        Set<String> calledMethods,
        Set<String> reads,
        long seed)
        implements Serializable {}
