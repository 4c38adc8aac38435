package io.embeddedcluster.internal.junit.chaos;

import io.embeddedcluster.internal.engine.Note;
import io.embeddedcluster.internal.junit.ClusterDeclaration;
import io.embeddedcluster.internal.junit.FreshState;
import io.embeddedcluster.internal.junit.Symptom;
import io.embeddedcluster.internal.world.JoinedWorld;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.opentest4j.TestAbortedException;

/**
 * Observes the runs of one chaos test, and shrinks the schedule of the first run that fails. Each rerun is one more invocation of the test
 * template, so it has a new test instance, new clients and new clusters.
 */
final class Shrinking implements TestExecutionExceptionHandler, LifecycleMethodExecutionExceptionHandler {

    private final List<ClusterDeclaration<?>> declarations;
    private final ExtensionContext template;
    private final Duration limit;
    private final Consumer<String> console;
    private final AtomicBoolean hasFailed = new AtomicBoolean();
    private final Map<Candidate, List<String>> faultsInWords = new HashMap<>();
    private volatile @Nullable ChaosFailure failedRun;
    private int rerunCount;

    /**
     * Prepares for the runs of a test.
     *
     * @param limit how long all reruns may take; zero for no reruns
     */
    Shrinking(
            List<ClusterDeclaration<?>> declarations,
            ExtensionContext template,
            Duration limit,
            Consumer<String> console) {
        this.declarations = declarations;
        this.template = template;
        this.limit = limit;
        this.console = console;
    }

    @Override
    public void handleTestExecutionException(ExtensionContext run, Throwable failure) throws Throwable {
        notice(failure, run);
        throw failure;
    }

    @Override
    public void handleAfterEachMethodExecutionException(ExtensionContext run, Throwable failure) throws Throwable {
        notice(failure, run);
        throw failure;
    }

    private void notice(Throwable failure, ExtensionContext run) {
        Optional<StartedSchedule> started = StartedSchedule.of(run);
        if (limit.isZero()
                || failure instanceof TestAbortedException
                || started.isEmpty()
                || hasFailed.getAndSet(true)) {
            return;
        }
        ChaosSchedule schedule = started.get().schedule();
        List<Integer> faults = IntStream.rangeClosed(
                        1, Math.toIntExact(started.get().running().timesFired()))
                .boxed()
                .toList();
        if (failure instanceof FaultCounts.NoFaultError) {
            return;
        }
        if (faults.isEmpty()) {
            failure.addSuppressed(new Note("The test fails without any fault: it failed before the first one."));
            return;
        }
        Optional<String> obstacle = new FreshState(declarations, template).obstacle();
        failure.addSuppressed(new Note(obstacle.map(reason -> "The schedule is not shrunk, because " + reason)
                .orElse("The smallest schedule that fails follows in the output, after the last run of this test.")));
        if (obstacle.isEmpty()) {
            failedRun = new ChaosFailure(
                    run.getDisplayName(),
                    seeds(started.get().world()),
                    !started.get().world().links().isEmpty(),
                    schedule,
                    new Candidate(faults, schedule.everyMillis()),
                    Symptom.of(failure, run));
        }
    }

    private Map<String, Long> seeds(JoinedWorld world) {
        Map<String, Long> seeds = new LinkedHashMap<>();
        for (int i = 0; i < declarations.size(); i++) {
            seeds.put(declarations.get(i).label(), world.clusters().get(i).seed());
        }
        return seeds;
    }

    /**
     * Reruns the first failed run, and prints the result. Does nothing if no run has failed.
     *
     * @param junit runs the test, and returns when the run has ended
     */
    void shrink(Consumer<Rerun> junit) {
        ChaosFailure failed = failedRun;
        if (failed == null) {
            return;
        }
        declarations.forEach(declaration ->
                declaration.giveEachRunANewCluster(failed.seeds().getOrDefault(declaration.label(), 0L)));
        Shrinker.Test test = (candidate, timeLeft) -> failsAgain(failed, candidate, timeLeft, junit);
        String text;
        try {
            Shrinker.Result result = new Shrinker(test, System::nanoTime, failed.whole(), limit).shrink();
            text = failed.explain(result, faultsInWords.getOrDefault(result.candidate(), List.of()));
        } catch (RerunNotStarted e) {
            text =
                    "The schedule is not shrunk, because JUnit did not start a rerun: a filter, a condition or the setup prevented it.";
        }
        String method = ChaosTemplate.name(template);
        console.accept("@ChaosTest " + method + ", " + failed.name() + ":\n" + text);
        template.publishReportEntry("shrinking", text);
    }

    private boolean failsAgain(ChaosFailure failed, Candidate candidate, Duration timeLeft, Consumer<Rerun> junit) {
        rerunCount++;
        String name =
                "rerun " + rerunCount + ": faults " + candidate.faults() + ", every " + candidate.everyMillis() + " ms";
        Rerun rerun = new Rerun(name, failed.schedule().shrunkTo(candidate), timeLeft);
        new FreshState(declarations, template)
                .replaceClustersOfOwner(failed.seeds().values().iterator().next());
        junit.accept(rerun);
        if (!rerun.hasStarted()) {
            throw new RerunNotStarted();
        }
        boolean isSame = rerun.symptom().equals(Optional.of(failed.symptom()));
        if (isSame) {
            faultsInWords.put(candidate, rerun.faults());
        }
        return isSame;
    }

    private static final class RerunNotStarted extends RuntimeException {

        private static final long serialVersionUID = 1L;
    }
}
