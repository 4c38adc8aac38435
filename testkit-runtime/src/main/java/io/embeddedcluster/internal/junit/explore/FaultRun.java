package io.embeddedcluster.internal.junit.explore;

import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.application.ApplicationEngine;
import io.embeddedcluster.internal.application.InstanceFailure;
import io.embeddedcluster.internal.junit.ClusterAtFailure;
import io.embeddedcluster.internal.junit.chaos.Symptom;
import io.embeddedcluster.internal.moment.Ambush;
import io.embeddedcluster.internal.world.Closings;
import io.embeddedcluster.internal.world.JoinedWorld;
import io.embeddedcluster.world.ClusterStateException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.opentest4j.TestAbortedException;

/** A run with the faults of one case. It ends as aborted if it fails, unless it confirms a failure. */
final class FaultRun extends Run implements LifecycleMethodExecutionExceptionHandler {

    /** An application that works on and on after a fault never finishes either. */
    private static final Duration LONGEST_RUN = Duration.ofMinutes(5);

    /**
     * How long the application may be silent after its recovery.
     *
     * @param ifDrained if the servers will never deliver another message
     */
    record Patience(Duration usual, Duration ifDrained) {}

    /**
     * How the run has ended.
     *
     * @param failure with the result {@link Result#FOUND}, what all equal failures have in common; otherwise a text for the summary, which can be empty
     */
    record End(Result result, String failure) {}

    private final Case planned;
    private final Patience patience;
    private final Optional<Function<Find, Throwable>> report;
    private volatile End end = new End(Result.UNKNOWN, "");

    /** @param report makes the failure of the test; empty if this is the first try */
    FaultRun(String name, Case planned, Patience patience, Optional<Function<Find, Throwable>> report) {
        super(name);
        this.planned = planned;
        this.patience = patience;
        this.report = report;
    }

    End end() {
        return end;
    }

    @Override
    void run(Invocation<Void> test, JoinedWorld world, ExtensionContext context) throws Throwable {
        List<Ambush> ambushes = planned.aims().stream()
                .map(aim -> new Ambush(world.moments(), aim, patience.ifDrained()))
                .toList();
        List<Fault> faults = ambushes.stream().map(Ambush::arm).toList();
        Optional<Throwable> failure = watched(test, world, ambushes);
        List<Ambush> fired = fired(ambushes);
        Result result = failure.isEmpty() || failure.get() instanceof TestAbortedException
                ? Result.PASSED
                : fired.isEmpty()
                        ? Result.FOUND
                        : hasDeaths(world) ? Result.FOUND : new Judge(world.moments(), fired).of(failure.get());
        try {
            Closings.runAll(faults.stream().<Runnable>map(fault -> fault::close).toList());
        } catch (IllegalStateException problem) {
            failure = Optional.of(Objects.requireNonNullElse(problem.getCause(), problem));
            result = failure.get() instanceof InstanceFailure && faults.size() == 1 ? Result.FOUND : Result.UNKNOWN;
        }
        Optional<Throwable> death = world.moments().applications().stream()
                .<Throwable>flatMap(application -> application.takeDeaths().stream())
                .toList()
                .stream()
                .findFirst();
        if (death.isPresent() || failure.isEmpty()) {
            failure = death.or(() -> brokenPromise(world));
            result = failure.isEmpty()
                    ? Result.PASSED
                    : failure.get() instanceof ClusterStateException ? Result.UNKNOWN : Result.FOUND;
        }
        finish(result, failure, ambushes, world, context);
    }

    private Optional<Throwable> watched(Invocation<Void> test, JoinedWorld world, List<Ambush> ambushes) {
        long beginNanos = System.nanoTime();
        Watchdog watchdog = new Watchdog(
                world.members().get(0).engine(),
                () -> hasDeaths(world)
                        || isSilent(world, ambushes)
                        || System.nanoTime() - beginNanos > LONGEST_RUN.toNanos());
        try (watchdog) {
            test.proceed();
            return Optional.empty();
        } catch (Throwable failure) {
            return Optional.of(watchdog.place()
                    .<Throwable>map(NoProgressError::new)
                    .filter(stop -> !(failure instanceof CheckFailedError) && !Judge.isWait(failure))
                    .orElse(failure));
        }
    }

    private static List<Ambush> fired(List<Ambush> ambushes) {
        return ambushes.stream().filter(ambush -> ambush.story().isPresent()).toList();
    }

    private static boolean hasDeaths(JoinedWorld world) {
        return world.moments().applications().stream().anyMatch(ApplicationEngine::hasFailed);
    }

    private boolean isSilent(JoinedWorld world, List<Ambush> ambushes) {
        // A check of effects waits for the same silence, and then names what is missing.
        Duration silence = fired(ambushes).stream()
                .map(ambush -> ambush.isJudging() ? Duration.ZERO : ambush.silence())
                .min(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
        return silence.compareTo(patience.usual()) >= 0
                || (silence.compareTo(patience.ifDrained()) >= 0
                        && world.moments().isDrained());
    }

    private static Optional<Throwable> brokenPromise(JoinedWorld world) {
        try {
            world.await().isRecovered();
            world.check();
            return Optional.empty();
        } catch (CheckFailedError | ClusterStateException failure) {
            return Optional.of(failure);
        }
    }

    private void finish(
            Result result,
            Optional<Throwable> failure,
            List<Ambush> ambushes,
            JoinedWorld world,
            ExtensionContext context)
            throws Throwable {
        List<Ambush> fired = fired(ambushes);
        if (failure.isEmpty()) {
            end = new End(fired.size() < ambushes.size() ? Result.NOT_REACHED : Result.PASSED, "");
            return;
        }
        Throwable problem = failure.get();
        if (problem instanceof TestAbortedException) {
            throw problem;
        }
        String firstLine = problem.toString().lines().findFirst().orElse("");
        end = new End(result, result == Result.FOUND ? kindOf(problem, context) : firstLine);
        if (result == Result.FOUND && report.isPresent()) {
            ClusterAtFailure.keepException(context);
            throw report.get().apply(new Find(world, planned, fired, problem));
        }
        throw new TestAbortedException(
                (result == Result.FOUND ? "this failure counts only if it is new, and comes again" : result.words)
                        + ": " + firstLine);
    }

    private static String kindOf(Throwable failure, ExtensionContext context) {
        return failure instanceof NoProgressError || Judge.isWait(failure)
                ? "no progress"
                : Symptom.of(failure, context).toString();
    }

    /** An application that a fault has hit can also fail while the test closes it. */
    @Override
    public void handleAfterEachMethodExecutionException(ExtensionContext context, Throwable failure) {
        end = end.result() == Result.PASSED ? new End(Result.REACHED_THE_TEST, failure.toString()) : end;
        throw new TestAbortedException("the end of a run with faults has failed: " + failure);
    }
}
