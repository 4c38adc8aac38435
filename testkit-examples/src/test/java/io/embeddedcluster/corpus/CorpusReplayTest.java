package io.embeddedcluster.corpus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import io.embeddedcluster.internal.explore.judge.Judgment;
import io.embeddedcluster.internal.explore.judge.Result;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Explores only the case of each {@link RecordedFind}. The case must be in the plan, and takes the same way as in a whole search. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("soak")
class CorpusReplayTest {

    @ParameterizedTest
    @MethodSource(Corpus.ENTRIES)
    void recordedCaseShowsTheBugAndSparesTheTwin(Class<?> entry) throws IOException {
        RecordedFind find = RecordedFind.of(entry).orElseGet(() -> abort("the search misses this bug"));

        Outcome wrong = Outcome.ofCases(entry, Variant.WRONG, find.sameFaultAndMoment());

        assertThat(Corpus.lastCases(entry))
                .as("%s in the plan of %s; %s", find.caseName(), Corpus.name(entry), wrong.reasons())
                .anyMatch(row -> row.result().isFind());

        RightCures.assertNoFindHasAnother(entry);
        Outcome twin = exploreTwin(entry, find);

        // Some cures leave the fault nothing to act on, such as a server that evicts no keys.
        assertThat(Corpus.lastCases(entry))
                .as("the twin of %s; %s", Corpus.name(entry), twin.reasons())
                .anyMatch(
                        row -> row.result().category() == Result.Category.PASSED || row.result() == Judgment.NO_TARGET)
                .noneMatch(row -> row.result().showsBug());
        assertThat(twin.reasons())
                .as(Corpus.name(entry))
                .allMatch(reason -> reason.contains("no case could be judged"));
    }

    /** The cure can change the requests, and thereby the moments. Such a twin gets the same fault at its own moments. */
    private static Outcome exploreTwin(Class<?> entry, RecordedFind find) throws IOException {
        Outcome twin = Outcome.ofCases(entry, Variant.CORRECT, find.sameFaultAndMoment());
        return Corpus.lastCases(entry).isEmpty() ? Outcome.ofCases(entry, Variant.CORRECT, find.sameFault()) : twin;
    }
}
