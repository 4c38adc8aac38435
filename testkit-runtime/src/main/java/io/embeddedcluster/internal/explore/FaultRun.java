package io.embeddedcluster.internal.explore;

import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.application.ApplicationEngine;
import io.embeddedcluster.internal.application.InstanceFailure;
import io.embeddedcluster.internal.moment.Ambush;
import io.embeddedcluster.internal.moment.Outlook;
import io.embeddedcluster.internal.moment.Trail;
import io.embeddedcluster.internal.world.Closings;
import io.embeddedcluster.internal.world.JoinedWorld;
import io.embeddedcluster.world.ClusterStateException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/** A run with the faults of one case. If it fails, it ends with a {@link Dismissal}, unless it confirms a failure. */
final class FaultRun extends Run {

    /** An application that works on and on after a fault never finishes either. */
    private static final Duration LONGEST_RUN = Duration.ofMinutes(5);

    /**
     * How the run has ended.
     *
     * @param text the first line of the failure, or empty
     * @param symptom of a failure that can be a bug: what all equal failures have in common; otherwise empty
     */
    record End(Result result, String text, String symptom) {

        End(Result result) {
            this(result, "", "");
        }
    }

    private record Judged(Result result, Throwable failure) {}

    private final Case planned;
    private final Patience patience;
    private final Optional<Function<Find, Throwable>> report;
    private volatile End end = new End(Result.UNKNOWN);

    /** @param report makes the failure of the test; empty if this is the first try */
    FaultRun(String name, Case planned, Patience patience, Optional<Function<Find, Throwable>> report) {
        super(name);
        this.planned = planned;
        this.patience = patience;
        this.report = report;
    }

    Case planned() {
        return planned;
    }

    End end() {
        return end;
    }

    @Override
    public boolean hasFaults() {
        return true;
    }

    @Override
    public boolean isReached() {
        return end.result() != Result.NOT_REACHED;
    }

    @Override
    void run(Trial trial) throws Throwable {
        JoinedWorld world = trial.world();
        Outlook outlook = Outlook.begin(world.moments(), patience.hasConsumers());
        List<Ambush> ambushes = planned.aims().stream()
                .map(aim -> new Ambush(world.moments(), aim, own -> hasStalled(own, patience.ofChecks(), outlook)))
                .toList();
        Trail trail = Trail.around(ambushes.get(0), world.moments());
        List<Fault> faults = ambushes.stream().map(Ambush::arm).toList();
        Optional<Judged> ofTest = watched(trial, ambushes, trail, outlook);
        trail.close();
        outlook.close();
        Optional<Judged> ofFaults = undo(faults);
        Optional<Judged> judged =
                firstDeath(world).or(() -> ofFaults).or(() -> ofTest).or(() -> brokenPromise(world));
        List<Ambush> fired = fired(ambushes);
        if (judged.isPresent()) {
            throw fail(
                    judged.get().result(),
                    new Find(trial, planned, fired, trail, judged.get().failure()));
        }
        end = new End(fired.size() < ambushes.size() ? Result.NOT_REACHED : Result.PASSED);
    }

    private static Result judge(Throwable failure, JoinedWorld world, Judge judge) {
        if (failure instanceof Dismissal) {
            return Result.UNKNOWN;
        }
        return judge.fired().isEmpty() || hasDeaths(world) ? Result.FOUND : judge.of(failure);
    }

    /** {@return the failure of a fault; if a single fault cannot start an instance again, the application is to blame} */
    private static Optional<Judged> undo(List<Fault> faults) {
        try {
            Closings.runAll(faults.stream().<Runnable>map(fault -> fault::close).toList());
            return Optional.empty();
        } catch (IllegalStateException problem) {
            Throwable failure = Objects.requireNonNullElse(problem.getCause(), problem);
            return Optional.of(new Judged(
                    failure instanceof InstanceFailure && faults.size() == 1 ? Result.FOUND : Result.UNKNOWN, failure));
        }
    }

    /** Takes the deaths of all applications, so that the end of the world does not report them again. */
    private static Optional<Judged> firstDeath(JoinedWorld world) {
        List<Judged> deaths = world.moments().applications().stream()
                .flatMap(application -> application.takeDeaths().stream())
                .map(death -> new Judged(Result.FOUND, death))
                .toList();
        return deaths.stream().findFirst();
    }

    private Optional<Judged> watched(Trial trial, List<Ambush> ambushes, Trail trail, Outlook outlook) {
        JoinedWorld world = trial.world();
        long beginNanos = System.nanoTime();
        Watchdog watchdog = new Watchdog(
                world.members().get(0).engine(),
                () -> hasDeaths(world)
                        || isSilent(ambushes, outlook)
                        || System.nanoTime() - beginNanos > LONGEST_RUN.toNanos());
        try (watchdog) {
            trial.proceed();
            return Optional.empty();
        } catch (Throwable failure) {
            Throwable seen = watchdog.place()
                    .<Throwable>map(NoProgressError::new)
                    .filter(stop -> !(failure instanceof CheckFailedError) && !Judge.isWait(failure))
                    .orElse(failure);
            Judge judge = new Judge(world.moments(), fired(ambushes), trail, watchdog.stayBefore(failure), patience);
            return Optional.of(new Judged(judge(seen, world, judge), seen));
        }
    }

    private static List<Ambush> fired(List<Ambush> ambushes) {
        return ambushes.stream().filter(ambush -> ambush.story().isPresent()).toList();
    }

    private static boolean hasDeaths(JoinedWorld world) {
        return world.moments().applications().stream().anyMatch(ApplicationEngine::hasFailed);
    }

    /** A check of effects has its own patience, and then names what is missing. */
    private boolean isSilent(List<Ambush> ambushes, Outlook outlook) {
        List<Ambush> fired = fired(ambushes);
        return !fired.isEmpty()
                && fired.stream()
                        .allMatch(fault -> !fault.isJudging() && hasStalled(fault, patience.ofWaits(), outlook));
    }

    private boolean hasStalled(Ambush fault, Duration limit, Outlook outlook) {
        Duration stall = fault.stall();
        return stall.compareTo(limit) >= 0 || (stall.compareTo(patience.ifSettled()) >= 0 && outlook.isSettled(fault));
    }

    private static Optional<Judged> brokenPromise(JoinedWorld world) {
        try {
            world.await().isRecovered();
            world.check();
            return Optional.empty();
        } catch (CheckFailedError failure) {
            return Optional.of(new Judged(Result.FOUND, failure));
        } catch (ClusterStateException failure) {
            return Optional.of(new Judged(Result.UNKNOWN, failure));
        }
    }

    /** {@return the exception with which the run ends} */
    private Throwable fail(Result result, Find find) {
        Throwable failure = find.failure();
        String text = firstLine(Find.words(failure));
        if (result != Result.FOUND) {
            end = new End(result, text, "");
            return new Dismissal(result.words + ": " + text);
        }
        Optional<Throwable> reported = report.map(making -> making.apply(find));
        end = new End(
                result,
                reported.map(made -> firstLine(String.valueOf(made.getMessage())))
                        .orElse(text),
                Judge.isStall(failure) ? "no progress" : find.trial().symptom(failure));
        return reported.orElseGet(
                () -> new Dismissal("this failure counts only if it is new, and comes again: " + text));
    }

    private static String firstLine(String text) {
        return text.lines().findFirst().orElse("");
    }

    /** An application that a fault has hit can also fail while the test closes it. */
    @Override
    public Throwable afterFailedCleanup(Throwable failure) {
        end = end.result() == Result.PASSED ? new End(Result.REACHED_THE_TEST, firstLine(failure.toString()), "") : end;
        return new Dismissal("the end of a run with faults has failed: " + failure);
    }
}
