package io.embeddedcluster.internal.explore.confirm;

import io.embeddedcluster.internal.explore.judge.Evidence;
import io.embeddedcluster.internal.explore.judge.Judge;
import io.embeddedcluster.internal.explore.judge.Judgment;
import io.embeddedcluster.internal.explore.judge.Result;
import io.embeddedcluster.internal.explore.judge.SetAside;
import io.embeddedcluster.internal.explore.run.Purpose;
import java.io.Serializable;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The runs of one case. A find must come again, in turns with runs without faults.
 *
 * @param bearsLostRequest as in {@link Judge#of}
 * @param repeats oldest first
 */
public record Confirmation(Evidence first, boolean bearsLostRequest, List<Evidence> repeats) implements Serializable {

    /** A test that fails at random gets a false find in fewer than this share of its suspicions. */
    private static final double MOST_CHANCE = 0.001;

    private static final int LEAST_FAILURES = 3;

    /** A failure that depends on a race gets this number of turns to come again, also when the time is over. */
    private static final int LEAST_TURNS = 5;

    private static final int MOST_TURNS = 30;

    /** {@return what the first run shows} */
    public Judgment suspicion() {
        return Judge.of(first, bearsLostRequest);
    }

    /** {@return these runs, and one more run} */
    public Confirmation plus(Evidence repeat) {
        return new Confirmation(
                first,
                bearsLostRequest,
                Stream.concat(repeats.stream(), Stream.of(repeat)).toList());
    }

    /** {@return whether a run has the failure of the first run, and is a find too} */
    public boolean failsAlike(Evidence run) {
        return Judge.of(run, bearsLostRequest).isFind() && run.symptom().equals(first.symptom());
    }

    /** {@return in how many repeats the find has come again} */
    public int failureCount() {
        return (int) repeats.stream().filter(this::failsAlike).count();
    }

    /** {@return the purpose of the next repeat} */
    Purpose nextPurpose() {
        if (failureCount() > 0) {
            return Purpose.EXCLUDE_CHANCE;
        }
        return first.ending() == Evidence.Ending.FAILED_AT_REST ? Purpose.OUTWAIT_BEFORE_LOOK : Purpose.OUTWAIT;
    }

    /** {@return the result of the case; empty if it needs a further turn} */
    public Optional<Result> result(Controls controls, boolean isTimeOver) {
        if (!suspicion().isFind()) {
            return Optional.of(suspicion());
        }
        int failureCount = failureCount();
        if (failureCount == 0 && repeats.stream().anyMatch(Evidence::wasEarly)) {
            return Optional.of(Judgment.JUDGED_EARLY);
        }
        if (failureCount >= LEAST_FAILURES && controls.chanceOf(failureCount, repeats.size()) <= MOST_CHANCE) {
            return Optional.of(suspicion());
        }
        boolean isFlaky = controls.failedCount() > 0;
        boolean isUnsteady = failureCount < repeats.size();
        boolean isHopeless = (isFlaky && isUnsteady)
                || repeats.size() >= MOST_TURNS
                || (repeats.size() >= LEAST_TURNS && (failureCount == 0 || (isTimeOver && (isFlaky || isUnsteady))));
        return Optional.<Result>of(isFlaky ? Judgment.FLAKY : SetAside.NOT_REPEATED)
                .filter(any -> isHopeless);
    }
}
