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
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The runs of one case. A find must come again, in turns with runs without faults.
 *
 * <p>A find that comes each time needs three or four repeats, and a race needs up to {@link #MOST_TURNS}. After {@link #LEAST_TURNS} repeats, an
 * unsteady failure is given up as soon as the time of the search, or the share of this suspect, is over.
 *
 * @param bearsLostRequest as in {@link Judge#of}
 * @param repeats oldest first
 */
public record Confirmation(Evidence first, boolean bearsLostRequest, List<Evidence> repeats) implements Serializable {

    // Reference exploration#the-eight-rules: Before the testkit reports a bug, it repeats the test with and without the
    // fault, until the odds of a coincidence are at most 1 in 1,000. If a failure appears only in some repeats, the
    // exploration can run out of time before it reaches these odds. The run is then not judged.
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

    /** {@return whether the find has come in each repeat so far, and the test has never failed by itself} */
    boolean isSteady(Controls controls) {
        return !repeats.isEmpty() && failureCount() == repeats.size() && controls.failedCount() == 0;
    }

    /**
     * Returns the runs that confirm a steady find. It gets the fewest repeats whose turns have room for the missing runs without faults.
     *
     * @param controlsPerTurn at least 1
     */
    Remainder remainder(Controls controls, int controlsPerTurn) {
        return IntStream.iterate(Math.max(LEAST_FAILURES, repeats.size() + 1), all -> all + 1)
                .mapToObj(all -> new Remainder(all - repeats.size(), missingControls(controls, all)))
                .filter(runs -> runs.controlCount() <= runs.repeatCount() * controlsPerTurn)
                .findFirst()
                .orElseThrow();
    }

    /** The load of the machine can change, so at least one run without faults comes between the repeats. */
    private static int missingControls(Controls controls, int failureCount) {
        int count = 1;
        while (new Controls(controls.passedCount() + count, 0).chanceOf(failureCount, failureCount) > MOST_CHANCE) {
            count++;
        }
        return count;
    }

    /** The repeats, and the runs without faults, that a confirmation still needs. */
    record Remainder(int repeatCount, int controlCount) {

        /** {@return how many runs without faults follow a repeat} */
        int controlsAfter(int repeatIndex) {
            return (controlCount + repeatCount - 1 - repeatIndex) / repeatCount;
        }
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
