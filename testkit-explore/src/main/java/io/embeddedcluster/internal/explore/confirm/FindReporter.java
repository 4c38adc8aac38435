package io.embeddedcluster.internal.explore.confirm;

import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.explore.explain.FindText;
import io.embeddedcluster.internal.explore.judge.Difference;
import io.embeddedcluster.internal.explore.judge.Judge;
import io.embeddedcluster.internal.explore.judge.Judgment;
import io.embeddedcluster.internal.explore.plan.SearchTime;
import io.embeddedcluster.internal.explore.run.FaultRun;
import io.embeddedcluster.internal.explore.run.Outcome;
import io.embeddedcluster.internal.explore.run.RunReport;
import io.embeddedcluster.internal.explore.run.Runner;
import io.embeddedcluster.internal.explore.setting.ExplorationSpec;
import io.embeddedcluster.internal.explore.summary.JudgedCase;
import io.embeddedcluster.internal.explore.summary.Summary;
import io.embeddedcluster.internal.moment.MomentNames;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Executes the run that reports a confirmed find. Skipped time can cause a failure, so this run has real time if this is cheap. There the testkit
 * cannot hold the test, which can win its race.
 *
 * @param first the run that has raised the suspicion
 */
record FindReporter(SearchParts search, BegunCase begun, RunReport first, Confirmation confirmation) {
    /** A find that has come in each repeat gets so many tries. A rarer find gets more tries. */
    private static final int TRIES = 3;

    /** {@return the end of the case; empty if no try has shown the find} */
    Optional<JudgedCase> execute() {
        long seconds = search.time().elapsed().toSeconds();
        ConfirmedFind find = describe(seconds);
        boolean isQuickCheck = confirmation.suspicion() == Judgment.VIOLATION
                && !first.wasHeld()
                && begun.way().canCauseFailure();
        // Reference exploration#the-run-that-shows-a-bug: The last run usually takes place in real time, in the JVM in
        // which the build runs its tests. This proves that the jumps of the clock have not caused the failure.
        // Reference exploration#the-run-that-shows-a-bug: The last run usually takes place in real time. But it runs in
        // an extra JVM with a jumping clock in four situations: the run would take long in real time, the fault comes
        // before the test method, the fault is `stall-thread`, or the test fails only if the testkit [extends its
        // waits](#the-hold). The clock usually also jumps if the bug does not [fail the
        // build](settings.md#what-fails-the-build).
        boolean needsRealTime = (find.failsTest() || isQuickCheck)
                && !waitsInVain()
                && !find.isTooLong()
                && !find.isInSetUp()
                && !stallsThread();
        Runner runner =
                needsRealTime ? search.way().runnerInRealTime() : begun.way().runner();
        if (first.hits().stream().anyMatch(hit -> hit.has(FaultType.Trait.HITS_CONTEXT))) {
            runner.watchCalls(); // A kill of the context must spare the messages that the test is sending.
        }
        if (needsAgent()) {
            runner.watchCalls();
            runner = runner.seesCalls() ? runner : begun.way().runner();
        }
        int tries = TRIES * confirmation.repeats().size() / confirmation.failureCount();
        for (int count = 0; count < tries; count++) {
            Outcome shown =
                    search.runs().execute(runner, FaultRun.reporting(begun.planned(), search.baselines(), find));
            if (shown.isReported() || shown.kind() == Outcome.Kind.WARNED) {
                return Optional.of(found(shown, find.failsTest(), seconds));
            }
            if (!shown.hasBegun() || shown.kind() == Outcome.Kind.LOST) {
                return Optional.of(search.incidents().withoutRecord(begun.planned(), shown));
            }
            if (first.wasHeld() && !refutes(shown)) {
                runner = begun.way().runner();
            }
        }
        return Optional.empty();
    }

    // Reference exploration#the-run-that-shows-a-bug: The clock of another process, such as PostgreSQL or a real
    // container, does not jump. So a jump can make the test time out just before this process delivers a result. If a
    // result is missing in such a test, the last run therefore waits in real time until the test times out. For
    // example, Awaitility's `atMost(Duration.ofSeconds(30))` then delays the bug report by 30 s. This can double [the
    // time to the first bug](../../verification/testkit-benchmarks/README.md#the-first-bug). To get the report sooner,
    // shorten the timeout in your test. But leave your application enough time to recover from a fault, or the last run
    // fails for a correct application too.
    /**
     * A long run in real time waits for the timeout of the test. It can refute the find only if the clock of another process has stayed behind. If the
     * testkit has held the test, this process must also do missing work.
     */
    private boolean waitsInVain() {
        boolean canRefute = search.runs().haveMetOtherClock()
                && (!first.wasHeld() || first.evidence().hasWorkLeft());
        return begun.way().canCauseFailure() && !canRefute && !SearchTime.isShort(first.time());
    }

    /** Only the agent sees the answers to the test, its sends, and the method behind a request. */
    private boolean needsAgent() {
        boolean needsAnswers = !search.baselines().calls().isEmpty()
                && first.evidence().differences().stream().anyMatch(Difference.Decisive.class::isInstance);
        return needsAnswers
                || begun.planned().lateInput().isPresent()
                || MomentNames.methodOf(begun.planned().moment()).isPresent();
    }

    /** A worker has the agent that stops a thread. */
    private boolean stallsThread() {
        return first.hits().stream().anyMatch(hit -> hit.has(FaultType.Trait.STALLS_THREAD));
    }

    private ConfirmedFind describe(long seconds) {
        ExplorationSpec spec = search.spec();
        return new ConfirmedFind(
                confirmation,
                "run " + begun.number() + ", and confirmed after " + seconds + " s",
                first.line(),
                first.warning(),
                spec.accepted().hint(spec.test(), begun.planned(), first.kind()),
                spec.failures().has(confirmation.suspicion()),
                begun.planned().isInSetUp(),
                begun.way().isTooLongForRealTime(search.time(), first.time()),
                search.pictures().withoutFaults());
    }

    /** {@return whether a run has done the work that the find lacks} */
    private boolean refutes(Outcome shown) {
        return first.evidence().hasWorkLeft()
                && shown.runReport()
                        .map(RunReport::evidence)
                        .filter(evidence -> Judge.of(evidence, false) == Judgment.PASSED
                                && evidence.differences().isEmpty())
                        .isPresent();
    }

    private JudgedCase found(Outcome shown, boolean failsTest, long seconds) {
        Judgment result = confirmation.suspicion();
        shown.report().ifPresent(report -> search.incidents().addFindOfWorker(begun.planned(), report));
        String title = "Confirmed after " + seconds + " s: a bug of "
                + Summary.withoutPackage(search.spec().test()) + ", under "
                + begun.planned().words() + ".";

        search.progress()
                .accept(
                        search.way().runner().printsFinds()
                                ? title
                                : title + "\n\n" + shown.text().strip() + "\n");
        if (failsTest) {
            search.time().noteFindThatFailsTheBuild();
        }
        Stream.concat(Stream.of(first), shown.runReport().stream())
                .forEach(report -> search.bugs().add(report, result));
        return new JudgedCase(
                result,
                failsTest ? FindText.brief(shown.text()) : shown.text().strip(),
                List.of(),
                first.signature(),
                shown.page());
    }
}
