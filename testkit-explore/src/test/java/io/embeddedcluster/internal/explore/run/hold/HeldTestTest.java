package io.embeddedcluster.internal.explore.run.hold;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.explore.record.Waits;
import io.embeddedcluster.internal.explore.record.Waits.End;
import io.embeddedcluster.internal.explore.run.hold.TestWait.Kind;
import io.embeddedcluster.internal.rest.Activity;
import io.embeddedcluster.internal.rest.Rest;
import java.time.Duration;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HeldTestTest {

    private static final Duration REST = Duration.ofSeconds(6);
    private static final int EARLIER = 3;
    private static final int LAST = 7;
    private static final Hold HOLD = new Hold(
            Hold.Scope.EACH_WAIT, "line " + LAST, "", Hold.Role.FINAL, Set.of(), Set.of(), Duration.ofSeconds(1), 0);

    private final GivenActivity activity = new GivenActivity();
    private HeldTest test = new HeldTest(activity, HOLD, REST, Rest.FINAL, false);

    /** {@return the time that the wait counts} */
    private Duration timeOut(int line, Kind kind, long millis) {
        long beginNanos = activity.nanos;
        activity.sleep(Duration.ofMillis(millis));
        Duration uncounted = test.after(new TestWait("line " + line, line, kind, false, beginNanos, true));
        return Duration.ofNanos(activity.nanos - beginNanos).minus(uncounted);
    }

    private End endBefore(int line) {
        return new Waits(test.left(), Duration.ZERO, Duration.ZERO, null).endBefore(line, activity.faultCount);
    }

    private void runOut(int line, long millis) {
        assertThat(IntStream.range(0, 100)
                        .anyMatch(any -> !timeOut(line, Kind.SIGNAL, millis).isZero()))
                .isTrue();
    }

    @Test
    void lateWorkOfOneRunWithoutFaultsIsEnough() {
        Hold late = Hold.ofEachWait("line 1", "", REST);

        assertThat(Hold.ofEachWait("line 1", "", Duration.ZERO).widenedBy(late)).isEqualTo(late);
        assertThat(Hold.ofEachWait("", "", Duration.ZERO).widenedBy(late)).isEqualTo(late);
    }

    @Test
    void beforeAFaultOnlyTheFinalWaitLastsLonger() {
        assertThat(timeOut(EARLIER, Kind.SLEEP, 200)).hasMillis(200);
        assertThat(timeOut(LAST, Kind.SLEEP, 200)).isZero();
        assertThat(test.uncounted()).hasMillis(7_200);

        activity.writeCount++;
        assertThat(timeOut(LAST, Kind.SLEEP, 200)).isZero();
        assertThat(test.uncounted()).hasMillis(8_700);
    }

    @ParameterizedTest
    @ValueSource(longs = {200, 60_000})
    void waitRunsOutOnlyAfterTheFinalRest(long millis) {
        activity.faultCount = 1;

        runOut(LAST, millis);

        assertThat(activity.quiet()).isGreaterThanOrEqualTo(Rest.FINAL);
        assertThat(endBefore(LAST + 1)).isEqualTo(End.RAN_OUT);
        assertThat(endBefore(LAST - 1)).isEqualTo(End.OTHER);
    }

    @ParameterizedTest
    @CsvSource({"7, SLEEP, SLEPT_UNTIL_REST", "3, SLEEP, OTHER", "7, SIGNAL, OTHER", "7, POLL, POLLED_AT_REST"})
    void threadStandsStillUntilRest(int line, Kind kind, End end) {
        activity.faultCount = 1;

        assertThat(timeOut(line, kind, 200)).isZero();
        assertThat(test.longestHold()).isEqualTo(REST);
        assertThat(endBefore(line)).isEqualTo(end);
    }

    @Test
    void testWithWorkToDoGoesOnDuringAFaultThatNeedsThisWork() {
        activity.faultCount = 1;
        activity.needsOtherWork = true;

        assertThat(timeOut(EARLIER, Kind.SLEEP, 200)).isZero();
        assertThat(test.longestHold()).isZero();
    }

    @Test
    void lesserHoldLeavesEarlierWaitsAlone() {
        test = new HeldTest(activity, HOLD.less(), REST, Rest.FINAL, false);
        activity.faultCount = 1;

        assertThat(timeOut(EARLIER, Kind.SIGNAL, 200)).hasMillis(200);
        assertThat(endBefore(EARLIER)).isEqualTo(End.UNHELD);
        assertThat(timeOut(LAST, Kind.SIGNAL, 200)).isZero();
    }

    @Test
    void rehearsalLearnsThePausesAndWhetherTheTestWritesAfterItsLastWait() {
        test = new HeldTest(activity, HOLD, REST, Rest.FINAL, true);

        runOut(EARLIER, 200);
        assertThat(timeOut(LAST, Kind.SLEEP, 200)).isZero();
        activity.workNanos = activity.nanos;

        assertThat(test.learned().pauses()).containsExactly("line 3");
        assertThat(test.learned().role()).isEqualTo(Hold.Role.FINAL);
        activity.writeCount++;
        assertThat(test.learned().role()).isEqualTo(Hold.Role.OTHER);
    }

    /** {@return the time that the wait of the round counts} */
    private Duration sendAndSleep() {
        activity.writeCount++;
        activity.workNanos = activity.nanos;
        return timeOut(LAST, Kind.SLEEP, 200);
    }

    @ParameterizedTest
    @CsvSource({"OTHER, 2, END_OF_ROUND", "END_OF_ROUND, 50, END_OF_ROUND", "END_OF_ROUND, 51, OTHER"})
    void rehearsalLearnsAShortLoop(Hold.Role tried, int roundCount, Hold.Role learned) {
        test = new HeldTest(activity, HOLD.with(tried), REST, Rest.FINAL, true);

        IntStream.range(0, roundCount).forEach(any -> sendAndSleep());

        assertThat(test.learned().role()).isEqualTo(learned);
    }

    @Test
    void testWaitsForTheFaultInItsFirstWaitAfterTheLastWrite() {
        test = new HeldTest(activity, HOLD.with(Hold.Role.OTHER), REST, Rest.FINAL, true);
        timeOut(LAST - 2, Kind.SLEEP, 200);
        activity.writeCount++;
        timeOut(LAST - 1, Kind.POLL, 200);
        timeOut(LAST, Kind.POLL, 200);
        Hold learned = test.learned().with(Hold.Role.FINAL);

        test = new HeldTest(activity, learned, REST, Rest.FINAL, false);
        assertThat(timeOut(LAST - 2, Kind.SLEEP, 200)).hasMillis(200);
        long beforeNanos = activity.nanos;
        test.after(new TestWait("line " + (LAST - 1), LAST - 1, Kind.POLL, false, beforeNanos, false));
        assertThat(activity.nanos - beforeNanos).isGreaterThanOrEqualTo(REST.toNanos());
    }

    @Test
    void rehearsalLearnsWhereALoopHasEnded() {
        test = new HeldTest(activity, HOLD.with(Hold.Role.OTHER), REST, Rest.FINAL, true);

        sendAndSleep();
        assertThat(test.learned().lineAfterLoops()).isZero();
        sendAndSleep();
        assertThat(test.learned().lineAfterLoops()).isEqualTo(Integer.MAX_VALUE);
        timeOut(LAST + 2, Kind.SLEEP, 200);
        assertThat(test.learned().lineAfterLoops()).isEqualTo(LAST + 2);
    }

    @Test
    void eachRoundWaitsForLateWorkAndIsEvidenceUntilTheNextWrite() {
        test = new HeldTest(activity, HOLD.with(Hold.Role.END_OF_ROUND), REST, Rest.FINAL, false);

        assertThat(sendAndSleep()).isZero();
        assertThat(sendAndSleep()).isZero();
        assertThat(timeOut(LAST, Kind.SLEEP, 200)).hasMillis(200);

        activity.faultCount = 1;
        assertThat(sendAndSleep()).isZero();
        assertThat(endBefore(LAST)).isEqualTo(End.SLEPT_UNTIL_REST);
        activity.writeCount++;
        assertThat(endBefore(LAST)).isEqualTo(End.OTHER);
    }

    private static final class GivenActivity implements Activity {
        long nanos;
        long workNanos;
        long writeCount;
        int faultCount;
        boolean needsOtherWork;

        @Override
        public long nanos() {
            return nanos;
        }

        @Override
        public int faultCount() {
            return faultCount;
        }

        @Override
        public boolean needsOtherWork() {
            return needsOtherWork;
        }

        @Override
        public long progressCount() {
            return writeCount;
        }

        @Override
        public long writeCount() {
            return writeCount;
        }

        @Override
        public boolean hasWorkedSince(long time) {
            return workNanos > time;
        }

        @Override
        public Duration quiet() {
            return Duration.ofNanos(nanos - workNanos);
        }

        @Override
        public boolean hasRested(Duration time) {
            return quiet().compareTo(time) >= 0;
        }

        @Override
        public void await(Duration time) {
            sleep(time);
        }

        @Override
        public void awaitFault(Duration pause, Duration rest) {
            sleep(pause.plus(rest));
        }

        @Override
        public void sleep(Duration time) {
            nanos += time.toNanos();
        }
    }
}
