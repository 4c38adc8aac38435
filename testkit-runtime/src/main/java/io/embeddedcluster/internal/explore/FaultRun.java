package io.embeddedcluster.internal.explore;

import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.application.ApplicationEngine;
import io.embeddedcluster.internal.application.InstanceFailure;
import io.embeddedcluster.internal.engine.Note;
import io.embeddedcluster.internal.moment.ArmedFault;
import io.embeddedcluster.internal.moment.Outlook;
import io.embeddedcluster.internal.moment.Trail;
import io.embeddedcluster.internal.world.Closings;
import io.embeddedcluster.internal.world.JoinedWorld;
import io.embeddedcluster.world.ClusterStateException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** A run with the faults of one case. If it fails, it ends with a {@link Dismissal}, unless it shows a find to the user. */
final class FaultRun extends Run {

    private static final long serialVersionUID = 1L;

    /** A find whose run needs more time than this is not shown in real time. */
    static final Duration LONGEST_SHOWN = Duration.ofMinutes(1);

    /** What a failure of the run means. */
    enum Purpose {
        /** A failure only raises a suspicion. */
        SEARCH,
        /** A failure with skipped time confirms the suspicion. It fails the test only if the run is too long for real time. */
        CONFIRM,
        /** A failure in real time confirms the suspicion, and fails the test. */
        SHOW
    }

    private record Judged(Result result, Throwable failure) {}

    private final Case planned;
    private final Purpose purpose;
    private final Baselines baselines;
    private final Patience patience;
    private final Discovery discovery;

    /** @param discovery of the suspicion that this run is to confirm */
    FaultRun(Case planned, Purpose purpose, Baselines baselines, Discovery discovery) {
        super(planned.name() + (purpose == Purpose.SEARCH ? "" : ", again"));
        this.planned = planned;
        this.purpose = purpose;
        this.baselines = baselines;
        this.patience = Patience.of(purpose, baselines);
        this.discovery = discovery;
    }

    @Override
    public boolean hasFaults() {
        return true;
    }

    @Override
    public boolean showsFind() {
        return purpose == Purpose.SHOW;
    }

    @Override
    public Duration limit() {
        return patience.ofWorker();
    }

    @Override
    void run(Trial trial) throws Throwable {
        JoinedWorld world = trial.world();
        Outlook outlook = Outlook.begin(world.moments(), patience.hasConsumers());
        List<ArmedFault> armedFaults = planned.aims().stream()
                .map(aim -> new ArmedFault(world.moments(), aim, own -> hasStalled(own, patience.ofChecks(), outlook)))
                .toList();
        Trail trail = Trail.around(armedFaults.get(0), world.moments());
        List<Fault> faults = armedFaults.stream().map(ArmedFault::arm).toList();
        Optional<Judged> ofTest = watched(trial, armedFaults, trail, outlook);
        trail.close();
        outlook.close();
        Optional<Judged> ofFaults = undo(faults);
        Optional<Judged> judged =
                firstDeath(world).or(() -> ofFaults).or(() -> ofTest).or(() -> brokenPromise(world));
        List<ArmedFault> fired = fired(armedFaults);
        if (judged.isPresent()) {
            throw fail(
                    judged.get().result(),
                    new Find(trial, planned, fired, trail, judged.get().failure()));
        }
        end(Outcome.of(fired.size() < armedFaults.size() ? Result.NOT_REACHED : Result.PASSED, ""));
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

    private Optional<Judged> watched(Trial trial, List<ArmedFault> armedFaults, Trail trail, Outlook outlook) {
        JoinedWorld world = trial.world();
        long beginNanos = System.nanoTime();
        Watchdog watchdog = new Watchdog(
                world.members().get(0).engine(),
                () -> hasDeaths(world)
                        || isSilent(armedFaults, outlook)
                        || System.nanoTime() - beginNanos > patience.ofRun().toNanos());
        try (watchdog) {
            trial.proceed();
            return Optional.empty();
        } catch (Throwable failure) {
            Throwable seen = watchdog.place()
                    .<Throwable>map(NoProgressError::new)
                    .filter(stop -> !(failure instanceof CheckFailedError) && !Judge.isWait(failure))
                    .orElse(failure);
            Judge judge = new Judge(world.moments(), fired(armedFaults), trail, watchdog.stayBefore(failure), patience);
            return Optional.of(new Judged(judge(seen, world, judge), seen));
        }
    }

    private static List<ArmedFault> fired(List<ArmedFault> armedFaults) {
        return armedFaults.stream().filter(armed -> armed.story().isPresent()).toList();
    }

    private static boolean hasDeaths(JoinedWorld world) {
        return world.moments().applications().stream().anyMatch(ApplicationEngine::hasFailed);
    }

    /** A check of effects has its own patience, and then names what is missing. */
    private boolean isSilent(List<ArmedFault> armedFaults, Outlook outlook) {
        List<ArmedFault> fired = fired(armedFaults);
        return !fired.isEmpty()
                && fired.stream()
                        .allMatch(fault -> !fault.isJudging() && hasStalled(fault, patience.ofWaits(), outlook));
    }

    private boolean hasStalled(ArmedFault fault, Duration limit, Outlook outlook) {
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
            end(Outcome.of(result, text));
            return new Dismissal(result.words + ": " + text);
        }
        String symptom = Judge.isStall(failure) ? "no progress" : find.trial().symptom(failure);
        boolean isTooLong = purpose == Purpose.CONFIRM && elapsed().compareTo(LONGEST_SHOWN) > 0;
        if (purpose != Purpose.SHOW && !isTooLong) {
            end(Outcome.found(text, symptom, false));
            return new Dismissal("this failure counts only if it is new, and comes again: " + text);
        }
        Throwable report = find.report(discovery.words(realTime()), baselines);
        if (isTooLong) {
            report.addSuppressed(new Note("This run needs " + elapsed().toSeconds()
                    + " s in real time. So the testkit reports it from a worker, which has skipped the idle time."));
        }
        end(Outcome.found(firstLine(String.valueOf(report.getMessage())), symptom, true));
        return report;
    }

    private static String firstLine(String text) {
        return text.lines().findFirst().orElse("");
    }

    /** An application that a fault has hit can also fail while the test closes it. */
    @Override
    public Throwable afterFailedCleanup(Throwable failure) {
        if (outcome().result() == Result.PASSED) {
            end(Outcome.of(Result.REACHED_THE_TEST, firstLine(failure.toString())));
        }
        return new Dismissal("the end of a run with faults has failed: " + failure);
    }
}
