package io.embeddedcluster.internal.explore.judge;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.explore.judge.Evidence.Ending;
import io.embeddedcluster.internal.explore.judge.Evidence.Faults;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JudgeTest {

    @ParameterizedTest
    @CsvSource({
        "WERE_UNDONE, PASSED",
        "NONE_CAME, NOT_REACHED",
        "ONLY_SOME_CAME, NOT_REACHED",
        "HAD_NO_TARGET, NO_TARGET",
        "STILL_LASTED, CUT_SHORT"
    })
    void caseHasPassedOnlyIfItsFaultsHaveActedToTheirEnd(Faults faults, Judgment result) {
        assertThat(Judge.of(Evidence.passed(faults, false, List.of()), false)).isEqualTo(result);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            CHECK_FAILED   | hit DOUBLED       | REACHED_THE_TEST
            WAIT_RAN_OUT   | hit left          | REACHED_THE_TEST
            CHECK_FAILED   | early MOVED       | VIOLATION
            CRASHED        | left              | VIOLATION
            WAIT_RAN_OUT   | ''                | DEADLINE
            WAIT_RAN_OUT   | left finding      | DEADLINE
            WAIT_RAN_OUT   | DOUBLED           | VIOLATION
            WAIT_RAN_OUT   | early             | JUDGED_EARLY
            WAIT_RAN_OUT   | left MOVED        | DIVERTED
            WAIT_RAN_OUT   | left MOVED STUCK  | DEADLINE
            WAIT_RAN_OUT   | MOVED DOUBLED     | VIOLATION
            FAILED_AT_REST | left              | DEADLINE
            FAILED_AT_REST | ''                | VIOLATION
            FAILED         | DOUBLED           | VIOLATION
            FAILED         | finding           | VIOLATION
            FAILED         | early DOUBLED     | JUDGED_EARLY
            FAILED         | bears             | VIOLATION
            GOT_ERROR      | bears left        | VIOLATION
            FAILED         | left DOUBLED      | NO_WITNESS
            FAILED         | LOST WRONG STUCK  | NO_WITNESS
            GOT_ERROR      | DOUBLED finding   | NO_WITNESS
            GOT_ERROR      | honest left       | REPORTED_FAILURE
            GOT_ERROR      | honest early      | REPORTED_FAILURE
            WAIT_RAN_OUT   | honest left MOVED | REPORTED_FAILURE
            GOT_ERROR      | honest bears      | VIOLATION
            GOT_ERROR      | honest hit        | REACHED_THE_TEST
            FAILED         | SILENT_LOSS       | VIOLATION
            FAILED         | early SILENT_LOSS | JUDGED_EARLY
            FAILED         | DENIED_SUCCESS    | VIOLATION
            WAIT_RAN_OUT   | FALLBACK          | FELL_BACK
            PASSED         | DOUBLED           | PASSED
            """)
    void findNeedsPositiveEvidence(Ending ending, String facts, Judgment result) {
        Evidence run = new Evidence(
                Faults.WERE_UNDONE,
                ending,
                "line 7",
                facts.contains("hit"),
                facts.contains("early"),
                facts.contains("honest"),
                facts.contains("left"),
                facts.contains("finding") ? List.of("lost-write") : List.of(),
                Stream.of(Difference.Harm.values())
                        .filter(harm -> facts.contains(harm.name()))
                        .map(RecordBuilder::difference)
                        .toList());

        assertThat(Judge.of(run, facts.contains("bears"))).isEqualTo(result);
    }

    @ParameterizedTest
    @CsvSource({"NONE_CAME, FLAKY", "HAD_NO_TARGET, NO_TARGET"})
    void faultThatHasNotActedIsNotBlamed(Faults faults, Judgment result) {
        assertThat(Judge.of(
                        new Evidence(faults, Ending.CHECK_FAILED, "", false, false, false, false, List.of(), List.of()),
                        false))
                .isEqualTo(result);
    }

    @ParameterizedTest
    @CsvSource({"FAILED_AT_REST, false, DOUBLED", "FAILED_AT_REST, true, STUCK", "WAIT_RAN_OUT, false, STUCK"})
    void unconfirmedDuplicateIsStuckOnlyIfWorkIsMissing(Evidence.Ending ending, boolean hasWorkLeft, FindKind kind) {
        List<Difference> both = List.of(
                RecordBuilder.difference(Difference.Harm.DOUBLED), RecordBuilder.difference(Difference.Harm.STUCK));

        assertThat(FindKind.of(new Evidence(
                        Evidence.Faults.WERE_UNDONE, ending, "", false, false, false, hasWorkLeft, List.of(), both)))
                .isEqualTo(kind);
    }
}
