package io.embeddedcluster.internal.explore.judge;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.explore.judge.Failure.Fact;
import io.embeddedcluster.internal.explore.judge.Failure.Source;
import io.embeddedcluster.internal.explore.judge.Observation.Faults;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JudgeTest {
    private static final Observation PASSED = new Observation(Faults.WERE_UNDONE, null);
    private static final Observation HANGS = failed(Source.TEST, Faults.WERE_UNDONE, 30, 29, "");
    private static final Controls TWO_PASSED = new Controls(2, 0);

    private static Observation failed(Source source, Faults faults, int sinceFault, int stall, String facts) {
        return new Observation(
                faults,
                new Failure(
                        source,
                        "line 7",
                        Duration.ofSeconds(sinceFault),
                        Duration.ofSeconds(stall),
                        Duration.ofSeconds(3),
                        Stream.of(facts.split(" ", -1))
                                .filter(name -> !name.isEmpty())
                                .map(Fact::valueOf)
                                .collect(Collectors.toSet())));
    }

    private static Evidence of(Observation first, Experiment... variants) {
        return new Evidence(first, Set.of(variants), List.of());
    }

    @ParameterizedTest
    @CsvSource({
        "WERE_UNDONE, PASSED",
        "NONE_CAME, NOT_REACHED",
        "ONLY_SOME_CAME, NOT_REACHED",
        "HAD_NO_TARGET, NO_TARGET",
        "STILL_LASTED, CUT_SHORT"
    })
    void caseHasPassedOnlyIfItsFaultsHaveActedToTheirEnd(Faults faults, Result result) {
        assertThat(Judge.suspect(of(new Observation(faults, null)))).isEqualTo(result);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # source       | faults       | since fault | stall | facts                         | result
            TEST           | WERE_UNDONE  | 30 | 29 | ''                                  | DEADLINE
            TEST           | WERE_UNDONE  | 30 | 29 | WITNESS WORK_MISSING                | DEADLINE
            TEST           | WERE_UNDONE  | 30 | 29 | CALL_GIVEN_UP                       | DEADLINE
            TEST           | WERE_UNDONE  | 30 | 29 | SURPLUS                             | VIOLATION
            TEST           | WERE_UNDONE  | 30 | 29 | DIVERTED WORK_MISSING               | DIVERTED
            TEST           | WERE_UNDONE  | 30 | 29 | HIT_THE_TEST                        | REACHED_THE_TEST
            TEST           | HAD_NO_TARGET| 30 | 29 | ''                                  | NO_TARGET
            TEST           | NONE_CAME    | 0  | 0  | WITNESS                             | FLAKY
            TEST           | WERE_UNDONE  | 0  | 0  | ''                                  | NO_WITNESS
            TEST           | WERE_UNDONE  | 0  | 0  | DIVERTED WORK_MISSING               | DIVERTED
            TEST           | WERE_UNDONE  | 0  | 0  | WITNESS                             | VIOLATION
            TEST           | WERE_UNDONE  | 0  | 0  | WITNESS CALL_GIVEN_UP               | NO_WITNESS
            TEST           | WERE_UNDONE  | 0  | 0  | SURPLUS ERROR_OF_OTHER_THREAD       | NO_WITNESS
            TEST           | WERE_UNDONE  | 0  | 0  | WITNESS WORK_MISSING                | NO_WITNESS
            TEST           | WERE_UNDONE  | 0  | 0  | WITNESS WORK_MISSING WORKS_ON_ITS_OWN         | NO_WITNESS
            TEST           | WERE_UNDONE  | 2  | 0  | WITNESS WORK_MISSING WORKS_ON_ITS_OWN RESUMED | VIOLATION
            TEST           | WERE_UNDONE  | 2  | 0  | SURPLUS WORK_MISSING WORKS_ON_ITS_OWN RESUMED | NO_WITNESS
            TEST           | WERE_UNDONE  | 30 | 29 | WITNESS WORK_MISSING WORKS_ON_ITS_OWN RESUMED | DEADLINE
            TEST           | WERE_UNDONE  | 2  | 0  | WITNESS WORK_MISSING LATE_WRITE_WON | VIOLATION
            TEST           | WERE_UNDONE  | 2  | 0  | READ_AFTER_LOSS WORK_MISSING        | VIOLATION
            TEST           | WERE_UNDONE  | 0  | 0  | READ_AFTER_ERROR CALL_GIVEN_UP      | VIOLATION
            TEST           | WERE_UNDONE  | 0  | 0  | READ_AFTER_LOSS CALL_GIVEN_UP       | NO_WITNESS
            TEST           | STILL_LASTED | 0  | 0  | WITNESS                             | VIOLATION
            TEST           | STILL_LASTED | 4  | 0  | WITNESS MAY_BE_CLOSED               | FAULT_LASTED
            TEST           | WERE_UNDONE  | 7  | 2  | ''                                  | FAULT_LASTED
            TEST           | WERE_UNDONE  | 7  | 0  | RESUMED                             | NO_WITNESS
            BROKEN_PROMISE | STILL_LASTED | 0  | 0  | MAY_BE_CLOSED                       | VIOLATION
            BROKEN_PROMISE | WERE_UNDONE  | 0  | 0  | HIT_THE_TEST                        | REACHED_THE_TEST
            DEAD_INSTANCE  | WERE_UNDONE  | 0  | 0  | ''                                  | VIOLATION
            MISSING_EFFECT | WERE_UNDONE  | 30 | 30 | CHECKED_EARLY                       | DEADLINE
            MISSING_EFFECT | WERE_UNDONE  | 30 | 30 | CHECKED_EARLY MAY_BE_CLOSED         | FAULT_LASTED
            MISSING_EFFECT | WERE_UNDONE  | 30 | 30 | DIVERTED                            | DIVERTED
            TEST           | WERE_UNDONE  | 6  | 0  | ONLY_START_HIT WORK_MISSING         | VIOLATION
            TEST           | WERE_UNDONE  | 30 | 25 | ONLY_START_HIT LOUD_START           | START_FAILED
            TEST           | WERE_UNDONE  | 30 | 29 | READ_AFTER_ERROR CALL_GIVEN_UP      | DEADLINE
            MISSING_EFFECT | WERE_UNDONE  | 99 | 30 | GIVEN_UP_EARLY                      | SHORT_TIMERS
            DEAD_INSTANCE  | WERE_UNDONE  | 0  | 0  | LOUD_START                          | START_FAILED
            NO_RESULT      | WERE_UNDONE  | 30 | 30 | WITNESS                             | UNKNOWN
            """)
    void timesAndFactsDecideTheClassOfAFailure(
            Source source, Faults faults, int sinceFault, int stall, String facts, Result result) {
        assertThat(Judge.suspect(of(failed(source, faults, sinceFault, stall, facts))))
                .isEqualTo(result);
    }

    @Test
    void repeatedWriteIsToBlameIfTheTestBearsTheSameErrorWithoutTheWrite() {
        Observation atOnce = failed(Source.TEST, Faults.WERE_UNDONE, 0, 0, "WRITE_REPEATED SURPLUS");
        Evidence evidence = of(atOnce, Experiment.UNSERVED);

        assertThat(Judge.suspect(evidence)).isEqualTo(Experiment.UNSERVED);
        assertThat(Judge.suspect(evidence.plus(Experiment.UNSERVED, PASSED))).isEqualTo(Result.VIOLATION);
        assertThat(Judge.suspect(evidence.plus(Experiment.UNSERVED, atOnce))).isEqualTo(Result.NO_WITNESS);
    }

    @Test
    void faultThatHasUsedUpTheWaitEndsSoonerNextTime() {
        assertThat(Judge.suspect(of(failed(Source.TEST, Faults.STILL_LASTED, 4, 0, ""), Experiment.SHORTER)))
                .isEqualTo(Experiment.SHORTER);
    }

    @Test
    void deadlineIsNoFindIfTheApplicationWorksOn() {
        Observation late = failed(Source.TEST, Faults.WERE_UNDONE, 30, 29, "LATE_WORK");

        assertThat(Judge.confirm(of(HANGS), TWO_PASSED, false)).isEqualTo(Experiment.WATCHED_REPEAT);
        assertThat(Judge.confirm(of(HANGS).plus(Experiment.WATCHED_REPEAT, late), TWO_PASSED, false))
                .isEqualTo(Result.JUDGED_EARLY);
    }

    @Test
    void surplusCountsIfTheTestAlsoFailsAfterTheApplicationHasFinished() {
        Observation surplus = failed(Source.TEST, Faults.WERE_UNDONE, 0, 0, "WITNESS");
        Evidence early = of(surplus)
                .plus(Experiment.WATCHED_REPEAT, failed(Source.TEST, Faults.WERE_UNDONE, 0, 0, "WITNESS LATE_WORK"));

        assertThat(Judge.confirm(early, TWO_PASSED, false)).isEqualTo(Experiment.HELD_TEST);
        assertThat(Judge.confirm(early.plus(Experiment.HELD_TEST, PASSED), TWO_PASSED, false))
                .isEqualTo(Result.JUDGED_EARLY);
        Observation usedUp = failed(Source.TEST, Faults.WERE_UNDONE, 0, 0, "WITNESS FAILED_IN_HOLD");
        assertThat(Judge.confirm(early.plus(Experiment.HELD_TEST, usedUp), TWO_PASSED, false))
                .isEqualTo(Result.JUDGED_EARLY);
        assertThat(Judge.confirm(early.plus(Experiment.HELD_TEST, surplus), TWO_PASSED, false))
                .isEqualTo(Experiment.REPEAT);
    }

    @Test
    void surplusIsNoFindIfAMereDelayBringsItToo() {
        Observation surplus = failed(Source.TEST, Faults.WERE_UNDONE, 2, 0, "SURPLUS CALL_DELAYED");
        Observation afterExpiry = new Observation(Faults.HAD_NO_TARGET, surplus.failure());

        assertThat(Judge.confirm(of(surplus), TWO_PASSED, false)).isEqualTo(Experiment.DELAYED);
        assertThat(Judge.confirm(of(surplus).plus(Experiment.DELAYED, surplus), TWO_PASSED, false))
                .isEqualTo(Result.ASSUMES_TIME);
        assertThat(List.of(
                        of(surplus).plus(Experiment.DELAYED, PASSED),
                        of(surplus).plus(Experiment.DELAYED, afterExpiry),
                        of(failed(Source.TEST, Faults.WERE_UNDONE, 2, 0, "SURPLUS CALL_DELAYED WITNESS")),
                        of(failed(Source.BROKEN_PROMISE, Faults.WERE_UNDONE, 2, 0, "SURPLUS CALL_DELAYED"))))
                .map(evidence -> Judge.confirm(evidence, TWO_PASSED, false))
                .containsOnly(Experiment.WATCHED_REPEAT, Experiment.REPEAT);
    }

    /** {@return the share of first failures that become finds, if the test fails at these rates with and without the fault} */
    private static double shareOfFinds(double withFault, double withoutFault) {
        RandomGenerator random = new SplittableRandom(1);
        int tries = 5_000;
        int findCount = 0;
        for (int count = 0; count < tries; count++) {
            Evidence evidence = of(HANGS);
            Controls controls = TWO_PASSED;
            Decision decision = Judge.confirm(evidence, controls, false);
            while (decision instanceof Experiment experiment) {
                evidence = evidence.plus(experiment, random.nextDouble() < withFault ? HANGS : PASSED);
                controls = controls.plus(random.nextDouble() >= withoutFault).plus(random.nextDouble() >= withoutFault);
                decision = Judge.confirm(evidence, controls, false);
            }
            findCount += decision == Result.DEADLINE ? 1 : 0;
        }
        return (double) findCount / tries;
    }

    @ParameterizedTest
    @CsvSource({"1.0, 0, 1.0", "1.0, 0.2, 0.99", "0.5, 0, 0.9", "0.3, 0, 0.7"})
    void failureThatTheFaultCausesIsConfirmedEvenIfItDependsOnARace(
            double withFault, double withoutFault, double leastShare) {
        assertThat(shareOfFinds(withFault, withoutFault)).isGreaterThanOrEqualTo(leastShare);
    }

    @ParameterizedTest
    @CsvSource({"0.05", "0.2", "0.5", "0.9"})
    void faultIsNotBlamedForATestThatFailsAtRandom(double rate) {
        assertThat(shareOfFinds(rate, rate)).isLessThanOrEqualTo(0.002);
    }

    @Test
    void failureDuringALongFaultMustAlsoComeAfterIt() {
        Evidence evidence = of(failed(Source.TEST, Faults.STILL_LASTED, 40, 0, "SURPLUS IN_LONG_FAULT"));
        Observation later = failed(Source.TEST, Faults.WERE_UNDONE, 95, 0, "SURPLUS");

        assertThat(Judge.confirm(evidence, TWO_PASSED, false)).isEqualTo(Experiment.HELD_TEST);
        assertThat(Judge.confirm(evidence.plus(Experiment.HELD_TEST, PASSED), TWO_PASSED, false))
                .isEqualTo(Result.FAULT_LASTED);
        assertThat(Judge.confirm(evidence.plus(Experiment.HELD_TEST, evidence.first()), TWO_PASSED, false))
                .isEqualTo(Result.FAULT_LASTED);
        assertThat(Judge.confirm(evidence.plus(Experiment.HELD_TEST, later), TWO_PASSED, false))
                .isEqualTo(Experiment.WATCHED_REPEAT);
    }
}
