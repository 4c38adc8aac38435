package io.embeddedcluster.internal.explore.run.hold;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.explore.record.Waits;
import io.embeddedcluster.internal.explore.record.Waits.End;
import io.embeddedcluster.internal.rest.Activity;
import io.embeddedcluster.internal.rest.Rest;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Lets the waits of a test last until its application is at rest.
 *
 * <ol>
 *   <li>After a fault, the thread stands still once in each of its waits, and in each round of a loop.
 *   <li>A wait counts no time until the rest is {@linkplain Rest#FINAL final}.
 *   <li>Before a fault, the thread stands still in its final waits, or at the end of each round, so that a fault in late work comes before the test looks.
 * </ol>
 *
 * <p>Threading: the thread of the test; any thread can call {@link #uncounted}.
 */
public final class HeldTest {

    /** An application that never rests must not keep its test for ever. */
    private static final Duration MOST_UNCOUNTED = Duration.ofMinutes(15);

    /** Each look costs processor time. So a test that waits in vain pauses for one part in so many of the rest so far. */
    private static final int REST_PER_PAUSE = 16;

    /**
     * The number of rounds of a loop in which your test sends a message and waits for the result. After a fault, an
     * exploration pauses the test in each round until your application has finished its work. If the loop has more
     * rounds, the exploration pauses the test only in its first wait after the fault. The test can then end before a
     * duplicate arrives, and miss the bug.
     */
    @Limit("Explorations")
    private static final int MOST_ROUNDS = 50;

    private record Visit(String place, int faultCount) {}

    private record Left(End end, long progressCount, long writeCount, int faultCount) {}

    private final Activity activity;
    private final Hold hold;
    private final Duration rest;
    private final Duration finalRest;
    private final boolean isRehearsal;
    private final Set<Visit> held = new HashSet<>();
    private final Set<String> ranOut = new HashSet<>();
    private final NavigableMap<Integer, Left> byLine = new TreeMap<>();
    private final Map<String, Long> writesAtHolds = new HashMap<>();
    private final Map<String, Integer> linesInLoops = new HashMap<>();
    private volatile Duration uncounted = Duration.ZERO;
    private Duration longestHold = Duration.ZERO;
    private String lastPlace = "";
    private long lastNanos;
    private OptionalLong lastWaitNanos = OptionalLong.empty();
    private String placeOfLastHold = "";
    private long progressAtLastHold = -1;
    private long writesAtRest = -1;
    private int lateHoldCount;
    private boolean hasWorkedInLastWait;

    HeldTest(Activity activity, Hold hold, Duration rest, Duration finalRest, boolean isRehearsal) {
        this.activity = activity;
        this.hold = hold;
        this.rest = rest;
        this.finalRest = finalRest;
        this.isRehearsal = isRehearsal;
    }

    /**
     * Returns the hold of a run with faults.
     *
     * @param rest after which the test looks
     * @param finalRest after which its waits count again
     */
    public static HeldTest afterFaults(Rest activity, Hold hold, Duration rest, Duration finalRest) {
        return new HeldTest(activity, hold, rest, finalRest, false);
    }

    /** {@return the hold of a run without faults, which behaves as if a fault had come before the test} */
    public static HeldTest rehearsal(Rest activity, Hold hold, Duration rest) {
        return new HeldTest(activity, hold, rest, Rest.FINAL, true);
    }

    /** Holds the thread if this is due, and returns the time that the wait must not count. */
    public Duration after(TestWait wait) {
        if (!hold.covers(wait) || uncounted.compareTo(MOST_UNCOUNTED) > 0) {
            note(wait, wait.hasTimedOut() || wait.kind() == TestWait.Kind.POLL ? End.UNHELD : End.OTHER);
            return Duration.ZERO;
        }
        if (lastWaitNanos.isEmpty() && wait.place().equals(hold.lastWait())) {
            lastWaitNanos = OptionalLong.of(wait.beginNanos());
        }
        if (activity.writeCount() > writesAtHolds.getOrDefault(wait.place(), Long.MAX_VALUE)) {
            linesInLoops.put(wait.place(), wait.line());
        }
        long enteredNanos = activity.nanos();
        boolean isProlonged = awaitLateWork(wait);
        if (isRehearsal || activity.faultCount() > 0) {
            isProlonged |= awaitRest(wait);
            longestHold = Collections.max(List.of(longestHold, Duration.ofNanos(activity.nanos() - enteredNanos)));
            isProlonged |= stretch(wait);
            note(wait, endOf(wait, isProlonged));
        }
        hasWorkedInLastWait |= wait.place().equals(hold.lastWait()) && activity.hasWorkedSince(wait.beginNanos());
        // Many looks would use up a short wait, so the time between two looks of a library does not count either.
        long beginNanos = wait.isInLibrary() && wait.place().equals(lastPlace) ? lastNanos : wait.beginNanos();
        lastPlace = wait.place();
        lastNanos = activity.nanos();
        Duration time = Duration.ofNanos(isProlonged ? lastNanos - beginNanos : 0);
        uncounted = uncounted.plus(time);
        return time;
    }

    private boolean awaitLateWork(TestWait wait) {
        boolean isPlace = isRehearsal ? hold.endsRound(wait) && lateHoldCount <= MOST_ROUNDS : hold.precedesLook(wait);
        if (!isPlace || activity.faultCount() > 0 || activity.progressCount() == progressAtLastHold) {
            return false;
        }
        // This run can be slower than the runs without faults. A test that polls comes back often, and has waited a
        // whole rest by then.
        activity.awaitFault(hold.lateWork(), wait.place().equals(placeOfLastHold) ? Rest.BRIEF : rest);
        placeOfLastHold = wait.place();
        progressAtLastHold = activity.progressCount();
        lateHoldCount++;
        return true;
    }

    private boolean awaitRest(TestWait wait) {
        if (activity.needsOtherWork() && !hold.isFinal(wait)) {
            return false;
        }
        boolean isNew = !held.contains(new Visit(wait.place(), activity.faultCount()));
        boolean isDue = isNew || (holdsAgain(wait) && wait.kind() != TestWait.Kind.POLL && !activity.hasRested(rest));
        if (isDue) {
            // A message that the test has just sent can still be on its way.
            if (activity.hasRested(rest)) {
                activity.await(Rest.BRIEF);
            }
            if (!activity.hasRested(rest)) {
                activity.await(rest);
            }
            held.add(new Visit(wait.place(), activity.faultCount()));
            writesAtHolds.put(wait.place(), activity.writeCount());
            writesAtRest = wait.place().equals(hold.lastWait()) ? activity.writeCount() : -1;
        }
        return isDue;
    }

    private boolean holdsAgain(TestWait wait) {
        return hold.isFinal(wait) || (hold.endsRound(wait) && lateHoldCount <= MOST_ROUNDS);
    }

    private boolean canRunOut(TestWait wait) {
        return wait.kind() != TestWait.Kind.POLL && !hold.pauses().contains(wait.place());
    }

    private boolean stretch(TestWait wait) {
        if (!canRunOut(wait) || activity.hasRested(finalRest)) {
            return false;
        }
        if (wait.hasTimedOut() && wait.place().equals(lastPlace)) {
            activity.sleep(activity.quiet().dividedBy(REST_PER_PAUSE));
        }
        return true;
    }

    private End endOf(TestWait wait, boolean isProlonged) {
        if (canRunOut(wait) && !isProlonged && wait.hasTimedOut()) {
            ranOut.add(wait.place());
            return End.RAN_OUT;
        }
        if (wait.kind() == TestWait.Kind.POLL) {
            return hold.isFinal(wait) ? End.POLLED_AT_REST : End.UNHELD;
        }
        boolean isAtRest = hold.isFinal(wait) || (hold.endsRound(wait) && activity.hasRested(rest));
        return isAtRest && (wait.kind() == TestWait.Kind.SLEEP || !canRunOut(wait)) ? End.SLEPT_UNTIL_REST : End.OTHER;
    }

    /** A library mixes sleeps and futures in one wait. So the most telling end of a line stays until something happens. */
    private void note(TestWait wait, End end) {
        byLine.merge(
                wait.line(),
                new Left(end, activity.progressCount(), activity.writeCount(), activity.faultCount()),
                (earlier, now) -> outlasts(earlier, now) ? earlier : now);
    }

    /** After further work, a timeout says nothing any more. Nor does the rest of an earlier round. */
    private boolean outlasts(Left earlier, Left now) {
        boolean endsWithWork = earlier.end() == End.RAN_OUT || hold.role() == Hold.Role.END_OF_ROUND;
        return earlier.faultCount() == now.faultCount()
                && earlier.end().compareTo(now.end()) > 0
                && (!endsWithWork || earlier.progressCount() == now.progressCount());
    }

    /** {@return the last wait of each line of the test method} */
    public List<Waits.Left> left() {
        return byLine.entrySet().stream()
                .map(line -> new Waits.Left(
                        line.getKey(),
                        lastingEnd(line.getValue()),
                        line.getValue().faultCount()))
                .toList();
    }

    /** If something was written after the rest of a round, the test has gone on, and has not looked at rest. */
    private End lastingEnd(Left wait) {
        boolean hasGoneOn = hold.role() == Hold.Role.END_OF_ROUND && wait.writeCount() != activity.writeCount();
        return hasGoneOn && wait.end() == End.SLEPT_UNTIL_REST ? End.OTHER : wait.end();
    }

    /** {@return all time that the waits of the test have not counted} */
    public Duration uncounted() {
        return uncounted;
    }

    /** {@return the longest time for which the thread has stood still after a fault} */
    public Duration longestHold() {
        return longestHold;
    }

    /** {@return the hold with all that a rehearsal has shown} Call this method at the end of the test. */
    public Hold learned() {
        int lineAfterLoops = linesInLoops.values().stream()
                .max(Integer::compare)
                .map(line -> Objects.requireNonNullElse(byLine.higherKey(line), Integer.MAX_VALUE))
                .orElse(0);
        Set<String> finalWaits = writesAtHolds.entrySet().stream()
                .filter(place -> place.getValue() == activity.writeCount() && !linesInLoops.containsKey(place.getKey()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        return new Hold(
                hold.scope(),
                hold.lastWait(),
                hold.waitingMethod(),
                roleOfLastWait(),
                finalWaits,
                Set.copyOf(ranOut),
                hold.lateWork(),
                lineAfterLoops);
    }

    private Hold.Role roleOfLastWait() {
        // An application that receives messages works on its own, even if it is faster than the test.
        boolean receives = activity.progressCount() > activity.writeCount();
        if (hold.role() != Hold.Role.END_OF_ROUND
                && writesAtRest == activity.writeCount()
                && (receives || lastWaitNanos.stream().anyMatch(activity::hasWorkedSince))) {
            return Hold.Role.FINAL;
        }
        return linesInLoops.containsKey(hold.lastWait())
                        && lateHoldCount <= MOST_ROUNDS
                        && (receives || hasWorkedInLastWait || !hold.lateWork().isZero())
                ? Hold.Role.END_OF_ROUND
                : Hold.Role.OTHER;
    }
}
