package io.embeddedcluster.internal.explore.run.hold;

import java.io.Serializable;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/**
 * How the runs of one exploration hold their test. The runs without faults show what the test bears.
 *
 * @param lastWait the place of the last wait of the test; empty if the test does not wait
 * @param waitingMethod the method of the application in which the last wait lies; empty if the test waits in its own code
 * @param finalWaits the places of the waits after whose rest nothing is written any more, if the last wait is such a wait
 * @param pauses the places whose waits run out also without faults
 * @param lateWork from the beginning of the last wait to the end of the work that follows the test method; zero without such work
 * @param lineAfterLoops from which on the test method has surely left each loop in which it sends and waits; zero without such a loop
 */
public record Hold(
        Scope scope,
        String lastWait,
        String waitingMethod,
        Role role,
        Set<String> finalWaits,
        Set<String> pauses,
        Duration lateWork,
        int lineAfterLoops)
        implements Serializable {

    /** The test runs as it is. */
    public static final Hold NONE = new Hold(Scope.NO_WAIT, "", "", Role.OTHER, Set.of(), Set.of(), Duration.ZERO, 0);

    /** The waits that last until rest. */
    public enum Scope {
        EACH_WAIT,
        LAST_WAIT,
        NO_WAIT
    }

    /** The purpose of the last wait. */
    public enum Role {
        /** The application works in this wait, and the test only looks afterwards. */
        FINAL,
        /** The application works in this wait, and the test comes back to it in each round of a loop. */
        END_OF_ROUND,
        OTHER
    }

    /** {@return the hold that a run without faults must try first} */
    public static Hold ofEachWait(String lastWait, String waitingMethod, Duration lateWork) {
        return new Hold(Scope.EACH_WAIT, lastWait, waitingMethod, Role.OTHER, Set.of(), Set.of(), lateWork, 0);
    }

    /** {@return the hold that covers two runs without faults} If the thread of one test has stood still, its late work has come before its end. */
    public Hold widenedBy(Hold other) {
        Hold waiting = lastWait.isEmpty() ? other : this;
        return ofEachWait(waiting.lastWait, waiting.waitingMethod, Collections.max(List.of(lateWork, other.lateWork)));
    }

    /** {@return the hold for a test that does not bear this hold} */
    public Hold less() {
        return scope == Scope.EACH_WAIT
                ? new Hold(Scope.LAST_WAIT, lastWait, waitingMethod, role, finalWaits, pauses, lateWork, lineAfterLoops)
                : NONE;
    }

    /** {@return the same hold with another role of the last wait} */
    public Hold with(Role other) {
        return new Hold(scope, lastWait, waitingMethod, other, finalWaits, pauses, lateWork, lineAfterLoops);
    }

    boolean covers(TestWait wait) {
        return wait.kind() != TestWait.Kind.SHARED
                && (scope == Scope.EACH_WAIT || wait.place().equals(lastWait));
    }

    boolean precedesLook(TestWait wait) {
        return isFinal(wait) || endsRound(wait);
    }

    boolean isFinal(TestWait wait) {
        return role == Role.FINAL && (wait.place().equals(lastWait) || finalWaits.contains(wait.place()));
    }

    boolean endsRound(TestWait wait) {
        return role == Role.END_OF_ROUND && wait.place().equals(lastWait);
    }
}
