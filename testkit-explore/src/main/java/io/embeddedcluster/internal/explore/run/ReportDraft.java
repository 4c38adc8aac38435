package io.embeddedcluster.internal.explore.run;

import io.embeddedcluster.internal.caller.RequestCallers;
import io.embeddedcluster.internal.explore.judge.Difference;
import io.embeddedcluster.internal.explore.judge.Evidence;
import io.embeddedcluster.internal.explore.judge.FailedTest;
import io.embeddedcluster.internal.explore.judge.FindKind;
import io.embeddedcluster.internal.explore.judge.HarmOfSteps;
import io.embeddedcluster.internal.explore.plan.count.LaterMoments;
import io.embeddedcluster.internal.explore.record.FirstWarning;
import io.embeddedcluster.internal.explore.record.RunRecord;
import io.embeddedcluster.internal.moment.Hit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Collects the parts of a {@link RunReport} that the judge does not read. Threading: the thread of the test. */
final class ReportDraft implements AutoCloseable {
    private static final int MOST_NOTES = 3;

    private final FaultRun run;
    private final ArmedFaults faults;
    private final RequestCallers callers;
    private final LaterMoments later;
    private final InstanceDeaths deaths;
    private final FirstWarning warning;

    /** Begins to watch the log of the application. */
    ReportDraft(FaultRun run, ArmedFaults faults, RequestCallers callers, LaterMoments later, InstanceDeaths deaths) {
        this.run = run;
        this.faults = faults;
        this.callers = callers;
        this.later = later;
        this.deaths = deaths;
        warning = FirstWarning.begin(
                name -> callers.code()
                        .filter(code -> code.isOfMainSources(name) || code.isOfTestSources(name))
                        .isPresent(),
                () -> !faults.hits().isEmpty());
    }

    RunReport complete(RunRecord record, Evidence evidence, Optional<FailedTest> failed, WatchedTest test) {
        Evidence shown = failed.map(FailedTest::withoutUnaskedWork).orElse(evidence);
        FindKind ofData = FindKind.of(shown);
        List<String> notes = Stream.concat(
                        deaths.ofThreads().stream().limit(1),
                        shown.differences().stream().map(Difference::note))
                .limit(faults.fired().isEmpty() ? 0 : MOST_NOTES)
                .toList();
        boolean mayGetSecondFault = run.purpose() == Purpose.SEARCH
                && run.planned().aims().size() == 1
                && run.early().isEmpty();
        return new RunReport(
                run.keepsRecord() ? record : null,
                evidence,
                record.hits(),
                ofData,
                failed.flatMap(known -> known.harmOfSteps(ofData))
                        .map(HarmOfSteps::kind)
                        .orElse(ofData),
                failed.map(FailedTest::signature).orElse(""),
                faults.lastLine(callers).orElse(null),
                warning.text(record.hits().stream().anyMatch(Hit::killsApplication))
                        .orElse(null),
                notes,
                test.time(),
                test.longestHold(),
                test.delayOfInput(),
                run.isInKeptContext(),
                mayGetSecondFault ? later.secondFaults() : List.of());
    }

    @Override
    public void close() {
        warning.close();
    }
}
