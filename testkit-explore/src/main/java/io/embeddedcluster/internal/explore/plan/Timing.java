package io.embeddedcluster.internal.explore.plan;

import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.explore.plan.count.LaterMoments;
import io.embeddedcluster.internal.explore.plan.count.MomentCounts.Moment;
import io.embeddedcluster.internal.jvm.SkippedTime;
import java.time.Duration;
import java.util.List;

/** How the time of a run passes. A plan and a run ask this value what they may do, and never which constant it is. */
public enum Timing {
    /** A worker skips idle time, and stops the clock of the test's waits during a long fault. */
    SKIPPED("with skipped time", Duration.ofSeconds(10), List.of()),

    /** The waits of the test would end during a long fault, and during a fault at a start. */
    REAL(
            "in real time",
            Duration.ofMillis(700),
            List.of("long faults and faults at a start, because the cases run in real time"));

    private final String words;
    private final Duration longestLateWork;

    @SuppressWarnings("ImmutableEnumChecker") // List.of makes the list.
    private final List<String> untriedKinds;

    Timing(String words, Duration longestLateWork, List<String> untriedKinds) {
        this.words = words;
        this.longestLateWork = longestLateWork;
        this.untriedKinds = untriedKinds;
    }

    /** {@return the timing of the runs that this JVM executes} */
    public static Timing ofThisJvm() {
        return SkippedTime.isOn() ? SKIPPED : REAL;
    }

    /** {@return the timing, as a part of a sentence} */
    public String words() {
        return words;
    }

    /**
     * {@return for how long work after the end of the test counts} An application can still work after the test has seen its result, for example to
     * commit an offset. So the requests of this time get faults too. Later work can be a heartbeat.
     */
    public Duration longestLateWork() {
        return longestLateWork;
    }

    /** {@return whether the testkit can hold a test until rest, and can let an application be idle for long} */
    public boolean affordsRest() {
        return this == SKIPPED;
    }

    /** {@return whether a case may have this second fault} */
    public boolean allows(LaterMoments.SecondFault second) {
        return this == SKIPPED || !second.needsSkippedTime();
    }

    List<String> untriedKinds() {
        return untriedKinds;
    }

    // Reference exploration#slower-modes: If an exploration must run with the real clock, which does not jump, the
    // testkit leaves out [the faults that last for minutes](faults-by-name.md#long-faults), and the faults at the start
    // of the application.
    /** {@return the moments and the faults that a plan has} */
    List<Moment> planned(List<Moment> moments) {
        return moments.stream()
                .filter(moment -> this == SKIPPED || moment.role() != RequestRole.STARTS)
                .map(moment -> moment.only(fault -> this == SKIPPED ? !fault.needsRealTime() : !fault.lastsLong()))
                .toList();
    }

    /** {@return the same for the moments before the test method} */
    List<Moment> plannedInSetUp(List<Moment> moments) {
        return this == SKIPPED ? planned(moments) : List.of();
    }
}
