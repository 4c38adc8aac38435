package io.embeddedcluster.internal.explore.confirm;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.explore.judge.Evidence;
import io.embeddedcluster.internal.explore.judge.Evidence.Ending;
import io.embeddedcluster.internal.explore.judge.Evidence.Faults;
import io.embeddedcluster.internal.explore.judge.Judgment;
import io.embeddedcluster.internal.explore.judge.Result;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfirmationTest {

    /** F fails alike, O fails in another line, E fails early, and P passes. */
    private static Evidence run(int letter) {
        return new Evidence(
                Faults.WERE_UNDONE,
                letter == 'P' ? Ending.PASSED : Ending.WAIT_RAN_OUT,
                letter == 'O' ? "line 9" : "line 7",
                false,
                letter == 'E',
                false,
                true,
                List.of(),
                List.of());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # repeats | passed controls | failed controls | time is over | result
            FF        | 99 | 0 | false |
            FFF       | 8  | 0 | true  |
            FFFF      | 10 | 0 | false | DEADLINE
            FPFPFPFPF | 20 | 0 | false |
            FPFPFPFPF | 40 | 0 | false | DEADLINE
            FPFPP     | 12 | 0 | true  | NOT_REPEATED
            PPPP      | 10 | 0 | true  |
            OOOOO     | 12 | 0 | false | NOT_REPEATED
            FP        | 5  | 1 | false | FLAKY
            FFFF      | 9  | 1 | false |
            PE        | 6  | 0 | false | JUDGED_EARLY
            """)
    void findMustComeAgainUntilChanceCannotExplainIt(
            String repeats, int passedCount, int failedCount, boolean isTimeOver, String result) {
        Confirmation runs = new Confirmation(
                run('F'), false, repeats.chars().mapToObj(ConfirmationTest::run).toList());

        assertThat(runs.result(new Controls(passedCount, failedCount), isTimeOver)
                        .map(Result::name))
                .isEqualTo(Optional.ofNullable(result));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # passed controls | controls per turn | further repeats | further controls
            4                 | 2                 | 3               | 6
            6                 | 4                 | 3               | 4
            7                 | 5                 | 2               | 10
            40                | 2                 | 2               | 1
            """)
    void steadyFindGetsJustTheRunsThatConfirmIt(int passedCount, int perTurn, int repeatCount, int controlCount) {
        Confirmation runs = new Confirmation(run('F'), false, List.of(run('F')));

        Confirmation.Remainder remainder = runs.remainder(new Controls(passedCount, 0), perTurn);

        assertThat(remainder).isEqualTo(new Confirmation.Remainder(repeatCount, controlCount));
        assertThat(IntStream.range(0, repeatCount).map(remainder::controlsAfter).sum())
                .isEqualTo(controlCount);
        Confirmation whole = new Confirmation(run('F'), false, Collections.nCopies(1 + repeatCount, run('F')));
        assertThat(whole.result(new Controls(passedCount + controlCount, 0), false))
                .contains(Judgment.DEADLINE);
    }

    /** {@return the share of first failures that become finds, if the test fails at these rates with and without the fault} */
    private static double shareOfFinds(double withFault, double withoutFault) {
        RandomGenerator random = new SplittableRandom(1);
        int tries = 5_000;
        int findCount = 0;
        for (int count = 0; count < tries; count++) {
            Confirmation runs = new Confirmation(run('F'), false, List.of());
            Controls controls = new Controls(2, 0);
            while (runs.result(controls, false).isEmpty()) {
                Confirmation.Remainder next =
                        runs.isSteady(controls) ? runs.remainder(controls, 2) : new Confirmation.Remainder(1, 2);
                for (int repeat = 0; repeat < next.repeatCount(); repeat++) {
                    runs = runs.plus(run(random.nextDouble() < withFault ? 'F' : 'P'));
                }
                for (int control = 0; control < next.controlCount(); control++) {
                    controls = controls.plus(random.nextDouble() >= withoutFault);
                }
            }
            findCount += runs.result(controls, false).orElseThrow() == Judgment.DEADLINE ? 1 : 0;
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
}
