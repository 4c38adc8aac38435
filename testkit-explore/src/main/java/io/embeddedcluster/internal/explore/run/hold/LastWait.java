package io.embeddedcluster.internal.explore.run.hold;

import io.embeddedcluster.internal.moment.Moments;
import java.time.Duration;
import java.util.OptionalLong;

/**
 * Learns the last wait of a test, in a run without faults. A test can also wait inside a method of its application, such as {@code awaitDone(3)}. The
 * testkit must not prolong such a wait, which can be a timeout of the application. So it holds the test before the call instead.
 *
 * <p>Threading: the thread of the test.
 */
public final class LastWait {

    private final Moments moments;
    private String place = "";
    private String method = "";
    private long beginNanos;

    /** Whether the application has worked during a wait in the test's own code. */
    private boolean hasAwaitedWork;

    /** Begins without a wait. */
    public LastWait(Moments moments) {
        this.moments = moments;
    }

    /** Notes a wait in the test's own code, and does not hold it. */
    public Duration inTest(TestWait wait) {
        if (wait.kind() != TestWait.Kind.SHARED) {
            hasAwaitedWork |= wait.kind() == TestWait.Kind.POLL || hasWorkedDuring(wait);
            note(wait, "");
        }
        return Duration.ZERO;
    }

    /** Notes a wait inside a method of the application. It counts only if the test has no better wait of its own. */
    void inCall(TestWait wait, String called) {
        if (!hasAwaitedWork && hasWorkedDuring(wait)) {
            note(wait, called);
        }
    }

    private boolean hasWorkedDuring(TestWait wait) {
        return moments.sinceProgress().toNanos() < System.nanoTime() - wait.beginNanos();
    }

    private void note(TestWait wait, String called) {
        if (!wait.place().equals(place)) {
            place = wait.place();
            method = called;
            beginNanos = wait.beginNanos();
        }
    }

    /** {@return when the wait has begun, as {@link System#nanoTime} has it; empty if the test does not wait} */
    public OptionalLong beginNanos() {
        return place.isEmpty() ? OptionalLong.empty() : OptionalLong.of(beginNanos);
    }

    /** {@return the hold that a rehearsal must try first} */
    public Hold firstHold(Duration lateWork) {
        return Hold.ofEachWait(place, method, lateWork);
    }
}
