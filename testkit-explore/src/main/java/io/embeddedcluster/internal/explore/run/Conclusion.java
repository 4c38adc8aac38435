package io.embeddedcluster.internal.explore.run;

import io.embeddedcluster.internal.bridge.Trial;
import io.embeddedcluster.internal.caller.RequestCallers;
import io.embeddedcluster.internal.explore.judge.Evidence;
import io.embeddedcluster.internal.explore.judge.FailedTest;
import io.embeddedcluster.internal.explore.record.RunRecord;
import io.embeddedcluster.internal.explore.record.StepLog;
import io.embeddedcluster.internal.moment.ArmedFault;
import java.util.List;
import java.util.Optional;

/** Gives the record of a run with faults to the judge, and ends the run with its {@link Outcome}. */
record Conclusion(FaultRun run, Trial trial, RequestCallers callers, ReportDraft draft, WatchedTest test) {
    void pass(RunRecord record) {
        Evidence evidence = Evidence.of(record);
        run.end(Outcome.withFaults(draft.complete(record, evidence, Optional.empty(), test), ""));
    }

    /**
     * Ends a run whose failure can be the application's.
     *
     * @return the exception that the run must throw
     */
    Throwable fail(Thrown thrown, RunRecord record, StepLog steps, List<String> deadThreads) {
        FailedTest failed = FailedTest.of(record).orElseThrow();
        if (failed.hasMetShortTimers()) {
            return withoutResult("the servers gave up a message sooner than real servers");
        }
        // The confirming runs have known the callers better than a JVM without the agent does.
        Evidence evidence = run.findToReport().isPresent() && !callers.seesCalls()
                ? failed.evidenceOfSparedInput()
                : failed.evidence();
        RunReport report = draft.complete(record, evidence, Optional.of(failed), test);
        String text = FailureText.consequence(thrown.exception());
        run.end(Outcome.withFaults(report, text));
        return run.findToReport()
                .flatMap(find -> find.report(new LiveFailure(
                                trial,
                                thrown.exception(),
                                failed,
                                report,
                                steps,
                                run.baselines(),
                                deadThreads,
                                repetition(thrown)))
                        .map(error -> reported(error, find.failsTest(), report, text)))
                .orElseGet(() -> new Dismissal("this failure counts only if further runs confirm it: " + text));
    }

    private String repetition(Thrown thrown) {
        List<ArmedFault.Aim> aims = run.planned().aims();
        return run.early()
                .map(begun -> begun.place().repetition(trial, aims, thrown.isOfFinalCheck()))
                .orElseGet(() -> trial.repetition(aims, thrown.isOfFinalCheck()));
    }

    private Throwable reported(AssertionError find, boolean failsTest, RunReport report, String text) {
        run.end(Outcome.withFaults(report, FailureText.withNotes(find)).asReported(failsTest));
        return failsTest ? find : new Dismissal("the settings make this bug a warning: " + text);
    }

    /** Ends a run whose failure says nothing about the application. */
    Dismissal withoutResult(String text) {
        run.end(Outcome.withoutResult(text));
        return new Dismissal("no result: " + text);
    }
}
