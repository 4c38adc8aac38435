package io.embeddedcluster.internal.explore.judge;

import static io.embeddedcluster.internal.explore.judge.Failure.Fact.CALL_DELAYED;
import static io.embeddedcluster.internal.explore.judge.Failure.Fact.CALL_GIVEN_UP;
import static io.embeddedcluster.internal.explore.judge.Failure.Fact.CHECKED_EARLY;
import static io.embeddedcluster.internal.explore.judge.Failure.Fact.DIVERTED;
import static io.embeddedcluster.internal.explore.judge.Failure.Fact.ERROR_OF_OTHER_THREAD;
import static io.embeddedcluster.internal.explore.judge.Failure.Fact.FAILED_IN_HOLD;
import static io.embeddedcluster.internal.explore.judge.Failure.Fact.GIVEN_UP_EARLY;
import static io.embeddedcluster.internal.explore.judge.Failure.Fact.HIT_THE_TEST;
import static io.embeddedcluster.internal.explore.judge.Failure.Fact.IN_LONG_FAULT;
import static io.embeddedcluster.internal.explore.judge.Failure.Fact.LATE_WORK;
import static io.embeddedcluster.internal.explore.judge.Failure.Fact.LATE_WRITE_WON;
import static io.embeddedcluster.internal.explore.judge.Failure.Fact.LOUD_START;
import static io.embeddedcluster.internal.explore.judge.Failure.Fact.MAY_BE_CLOSED;
import static io.embeddedcluster.internal.explore.judge.Failure.Fact.ONLY_START_HIT;
import static io.embeddedcluster.internal.explore.judge.Failure.Fact.READ_AFTER_ERROR;
import static io.embeddedcluster.internal.explore.judge.Failure.Fact.READ_AFTER_LOSS;
import static io.embeddedcluster.internal.explore.judge.Failure.Fact.RESUMED;
import static io.embeddedcluster.internal.explore.judge.Failure.Fact.SURPLUS;
import static io.embeddedcluster.internal.explore.judge.Failure.Fact.WITNESS;
import static io.embeddedcluster.internal.explore.judge.Failure.Fact.WORKS_ON_ITS_OWN;
import static io.embeddedcluster.internal.explore.judge.Failure.Fact.WORK_MISSING;
import static io.embeddedcluster.internal.explore.judge.Failure.Fact.WRITE_REPEATED;

import io.embeddedcluster.internal.explore.judge.Failure.Source;
import io.embeddedcluster.internal.explore.judge.Observation.Faults;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/**
 * Decides a case from its observations alone. A failed test has four harmless explanations, and a find must exclude all of them:
 *
 * <ol>
 *   <li>The application has passed the error of the fault on to the test, as it may. Then the test fails at once, and the history has no witness.
 *   <li>The test has judged before the application had finished. Then the application works on after the failure.
 *   <li>The test fails now and then anyway. Then it also fails without the fault.
 *   <li>The test assumes that a call comes in time. Then it also fails if other clients only overtake this call.
 * </ol>
 */
public final class Judge {
    /** A test that fails at random gets a false find in fewer than this share of its suspicions. */
    private static final double MOST_CHANCE = 0.001;

    private static final int LEAST_FAILURES = 3;

    /** A failure that depends on a race gets this number of turns to come again, also when the time is over. */
    private static final int LEAST_TURNS = 5;

    private static final int MOST_TURNS = 30;

    private static final Duration AT_ONCE = Duration.ofSeconds(1);

    private Judge() {}

    /** {@return what the first run suggests; a find needs {@link #confirm}} */
    public static Decision suspect(Evidence evidence) {
        Failure failure = evidence.first().failure();
        Result result = resultOf(evidence.first(), evidence);
        if (failure == null || failure.source() != Source.TEST || failure.hasWaited() || failure.has(HIT_THE_TEST)) {
            return result;
        }
        if (failure.has(WRITE_REPEATED) && evidence.lacks(Experiment.UNSERVED)) {
            return Experiment.UNSERVED;
        }
        return result == Result.FAULT_LASTED && evidence.lacks(Experiment.SHORTER) ? Experiment.SHORTER : result;
    }

    /** {@return whether the find that {@link #suspect} has returned holds} */
    public static Decision confirm(Evidence evidence, Controls controls, boolean isTimeOver) {
        if (mayAssumeTime(evidence)) {
            List<Observation> delayed = evidence.of(Experiment.DELAYED);
            if (delayed.isEmpty()) {
                return Experiment.DELAYED;
            }
            if (delayed.get(0).faults() == Faults.WERE_UNDONE && failsAlike(delayed.get(0), evidence)) {
                return Result.ASSUMES_TIME;
            }
        }
        Failure first = failureOf(evidence.first());
        if (first.source() == Source.TEST && first.has(IN_LONG_FAULT)) {
            List<Observation> held = evidence.of(Experiment.HELD_TEST);
            if (held.isEmpty()) {
                return Experiment.HELD_TEST;
            }
            // No worker can hold a test that waits inside a client.
            if (!failsAlike(held.get(0), evidence) || failureOf(held.get(0)).has(IN_LONG_FAULT)) {
                return Result.FAULT_LASTED;
            }
        }
        List<Observation> repeats = evidence.repeats();
        List<Observation> failed = failedRepeats(evidence);
        if (!failed.isEmpty() && hasLateWork(failed.get(0))) {
            List<Observation> held = evidence.of(Experiment.HELD_TEST);
            if (held.isEmpty() && !failureOf(failed.get(0)).hasWaited()) {
                return Experiment.HELD_TEST;
            }
            if (held.stream()
                    .noneMatch(run -> failsAlike(run, evidence)
                            && !hasLateWork(run)
                            && !failureOf(run).has(FAILED_IN_HOLD))) {
                return Result.JUDGED_EARLY;
            }
        }
        if (failed.size() >= LEAST_FAILURES && controls.chanceOf(failed.size(), repeats.size()) <= MOST_CHANCE) {
            return resultOf(evidence.first(), evidence);
        }
        boolean isFlaky = controls.failedCount() > 0;
        boolean isUnsteady = failed.size() < repeats.size();
        if ((isFlaky && isUnsteady)
                || repeats.size() >= MOST_TURNS
                || (repeats.size() >= LEAST_TURNS && (failed.isEmpty() || (isTimeOver && (isFlaky || isUnsteady))))) {
            return isFlaky ? Result.FLAKY : Result.NOT_REPEATED;
        }
        return failed.isEmpty() && needsWatch(failureOf(evidence.first()))
                ? Experiment.WATCHED_REPEAT
                : Experiment.REPEAT;
    }

    /** A call that comes late can do legal work that it would not have done in time, such as work under a lock that is free again. */
    private static boolean mayAssumeTime(Evidence evidence) {
        Failure failure = failureOf(evidence.first());
        return failure.source() == Source.TEST
                && failure.has(SURPLUS)
                && failure.has(CALL_DELAYED)
                && !failure.has(WITNESS)
                && !failure.has(WORK_MISSING)
                && evidence.of(Experiment.UNSERVED).isEmpty();
    }

    /**
     * {@return whether a find must come again in real time, even if it fails no build} A test that stops at its first success can end before a legal
     * duplicate, which skipped time brings sooner.
     */
    public static boolean needsRealTime(Evidence evidence) {
        return failureOf(evidence.first()).source() == Source.TEST
                && resultOf(evidence.first(), evidence) == Result.VIOLATION;
    }

    /** {@return the repeats in which the failure of the first run has come again} */
    public static List<Observation> failedRepeats(Evidence evidence) {
        return evidence.repeats().stream()
                .filter(run -> failsAlike(run, evidence))
                .toList();
    }

    /** {@return whether a run has the failure of the first run, and suggests a find too} */
    public static boolean failsAlike(Observation run, Evidence evidence) {
        return resultOf(run, evidence).isFind()
                && failureOf(run).symptom().equals(failureOf(evidence.first()).symptom());
    }

    private static boolean needsWatch(Failure failure) {
        return failure.source() == Source.TEST || failure.source() == Source.MISSING_EFFECT;
    }

    private static boolean hasLateWork(Observation run) {
        return failureOf(run).has(LATE_WORK);
    }

    private static Failure failureOf(Observation run) {
        return Objects.requireNonNull(run.failure());
    }

    private static Result resultOf(Observation run, Evidence evidence) {
        Failure failure = run.failure();
        if (failure == null) {
            return switch (run.faults()) {
                case NONE_CAME, ONLY_SOME_CAME -> Result.NOT_REACHED;
                case HAD_NO_TARGET -> Result.NO_TARGET;
                case STILL_LASTED -> Result.CUT_SHORT;
                case WERE_UNDONE -> Result.PASSED;
            };
        }
        if (failure.source() != Source.NO_RESULT && run.faults() == Faults.NONE_CAME) {
            return Result.FLAKY;
        }
        if (run.faults() == Faults.HAD_NO_TARGET) {
            return Result.NO_TARGET;
        }
        if (failure.source() != Source.NO_RESULT && failure.has(HIT_THE_TEST)) {
            return Result.REACHED_THE_TEST;
        }
        if (failure.has(GIVEN_UP_EARLY)) {
            return Result.SHORT_TIMERS;
        }
        if (failure.has(LOUD_START)) {
            return Result.START_FAILED;
        }
        return switch (failure.source()) {
            case NO_RESULT -> Result.UNKNOWN;
            case BROKEN_PROMISE, DEAD_INSTANCE -> Result.VIOLATION;
            case MISSING_EFFECT ->
                failure.has(CHECKED_EARLY) && failure.has(MAY_BE_CLOSED) ? Result.FAULT_LASTED : undone(failure);
            case TEST -> ofFailedTest(failure, run.faults(), evidence.of(Experiment.UNSERVED));
        };
    }

    private static Result undone(Failure failure) {
        return failure.has(DIVERTED) ? Result.DIVERTED : Result.DEADLINE;
    }

    private static Result ofFailedTest(Failure failure, Faults faults, List<Observation> unserved) {
        boolean bearsError =
                unserved.stream().anyMatch(run -> run.failure() == null && run.faults() == Faults.WERE_UNDONE);
        boolean hasReadWrongData =
                failure.has(CALL_GIVEN_UP) ? failure.has(READ_AFTER_ERROR) : failure.has(READ_AFTER_LOSS);
        if ((bearsError && failure.has(WRITE_REPEATED))
                || (hasReadWrongData && !failure.hasWaited() && !failure.has(DIVERTED))) {
            return Result.VIOLATION;
        }
        boolean hasWitness = failure.has(WITNESS) || (failure.has(SURPLUS) && unserved.isEmpty());
        boolean hasFinished = (!failure.has(WORK_MISSING) || mayNeedLessWork(failure) || failure.has(LATE_WRITE_WON))
                && !failure.has(CALL_GIVEN_UP)
                && !(faults == Faults.STILL_LASTED && failure.has(MAY_BE_CLOSED));
        if (hasWitness && hasFinished && !failure.has(DIVERTED) && !failure.has(ERROR_OF_OTHER_THREAD)) {
            return Result.VIOLATION;
        }
        if (failure.hasWaited()) {
            return undone(failure);
        }
        if (failure.has(ONLY_START_HIT) && !failure.has(DIVERTED)) {
            return Result.VIOLATION;
        }
        if (failure.sinceFault().compareTo(AT_ONCE) >= 0 && !failure.has(RESUMED)) {
            return Result.FAULT_LASTED;
        }
        return failure.has(DIVERTED) ? Result.DIVERTED : Result.NO_WITNESS;
    }

    /** An application can reach its result with fewer writes, as when the end of a session has freed its lock. The watch shows whether they still come. */
    private static boolean mayNeedLessWork(Failure failure) {
        return failure.has(WITNESS) && failure.has(WORKS_ON_ITS_OWN) && failure.has(RESUMED) && !failure.hasWaited();
    }
}
