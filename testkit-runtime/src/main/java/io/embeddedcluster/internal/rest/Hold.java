package io.embeddedcluster.internal.rest;

import java.io.Serializable;
import java.time.Duration;
import java.util.Set;

/**
 * How the runs of one exploration hold their test. The runs without faults show what the test bears.
 *
 * @param lastWait the place of the last wait of the test; empty if the test does not wait
 * @param endsWork whether the application works in the last wait, and the test only looks afterwards
 * @param pauses the places whose waits run out also without faults
 * @param lateWork from the beginning of the last wait to the end of the work that follows the test method; zero without such work
 */
public record Hold(Scope scope, String lastWait, boolean endsWork, Set<String> pauses, Duration lateWork)
        implements Serializable {

    /** The test runs as it is. */
    public static final Hold NONE = new Hold(Scope.NO_WAIT, "", false, Set.of(), Duration.ZERO);

    /** The waits that last until rest. */
    public enum Scope {
        EACH_WAIT,
        LAST_WAIT,
        NO_WAIT
    }

    /** {@return the hold that a run without faults must try first} */
    public static Hold ofEachWait(String lastWait, Duration lateWork) {
        return new Hold(Scope.EACH_WAIT, lastWait, false, Set.of(), lateWork);
    }

    /** {@return the hold for a test that does not bear this hold} */
    public Hold less() {
        return scope == Scope.EACH_WAIT ? new Hold(Scope.LAST_WAIT, lastWait, endsWork, pauses, lateWork) : NONE;
    }

    boolean covers(TestWait wait) {
        return wait.kind() != TestWait.Kind.SHARED
                && (scope == Scope.EACH_WAIT || wait.place().equals(lastWait));
    }

    boolean isFinal(TestWait wait) {
        return endsWork && wait.place().equals(lastWait);
    }
}
