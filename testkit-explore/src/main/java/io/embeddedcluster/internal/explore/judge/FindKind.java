package io.embeddedcluster.internal.explore.judge;

import io.embeddedcluster.internal.explore.judge.Difference.Harm;
import java.util.Locale;

/** The harm of a bug. A run has the first kind that fits, so that an accepted duplicate hides no loss. */
public enum FindKind {
    // Reference reports#kinds-of-harm: `CRASHED` | a process of the application has died, or the application cannot
    // start again
    CRASHED,
    // Reference reports#kinds-of-harm: `HALF DONE` | a call of your application has failed, but a part of its work
    // remains in the data
    HALF_DONE,
    // Reference reports#kinds-of-harm: `STUCK` | a message still waits for its consumer, or the application keeps
    // retrying some work without success
    STUCK,
    // Reference reports#kinds-of-harm: `LOST` | some work or data is missing
    LOST,
    // Reference reports#kinds-of-harm: `DOUBLED` | some work was done twice. The report also says `DOUBLED` if a result
    // in memory is wrong, and the only explanation is that a message was delivered twice
    DOUBLED,
    // Reference reports#kinds-of-harm: `REORDERED` | two messages have taken effect in the wrong order
    REORDERED,
    // Reference reports#kinds-of-harm: `WRONG` | a result is wrong in any other way
    WRONG;

    /** {@return the kind of a failed run} */
    public static FindKind of(Evidence run) {
        if (run.ending() == Evidence.Ending.CRASHED) {
            return CRASHED;
        }
        if (run.has(Harm.HALF_DONE)) {
            return HALF_DONE;
        }
        // A test that fails at a duplicate does not confirm the messages that it has read.
        boolean isOnlyDoubled =
                run.has(Harm.DOUBLED) && !run.hasWorkLeft() && run.ending() != Evidence.Ending.WAIT_RAN_OUT;
        if (run.has(Harm.STUCK) && !isOnlyDoubled) {
            return STUCK;
        }
        if (run.has(Harm.LOST) || run.has(Harm.SILENT_LOSS) || run.hasWorkLeft()) {
            return LOST;
        }
        if (run.has(Harm.DOUBLED)) {
            return DOUBLED;
        }
        return run.has(Harm.REORDERED) ? REORDERED : WRONG;
    }

    /** {@return whether the harm is work that has not been done} */
    public boolean lacksWork() {
        return this == LOST || this == STUCK;
    }

    /** {@return whether a user who accepts a word accepts this kind} Earlier releases have called a wrong order {@code wrong}. */
    public boolean isAcceptedBy(String word) {
        return word.equals(word()) || (this == REORDERED && word.equals(WRONG.word()));
    }

    /** {@return the name as users read and type it} */
    public String word() {
        return toString().toLowerCase(Locale.ROOT);
    }

    /** {@return the first words of a find} */
    @Override
    public String toString() {
        return name().replace('_', ' ');
    }
}
