package io.embeddedcluster.corpus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import io.embeddedcluster.internal.explore.Summary;
import java.io.IOException;
import java.util.List;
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

        Outcome wrong = Outcome.ofCases(entry, Variant.WRONG, find.onlyThisCase());

        List<Summary.Row> cases = Corpus.lastCases(entry);
        assertThat(cases)
                .as("the plan of %s; %s", Corpus.name(entry), wrong.reasons())
                .map(Summary.Row::name)
                .contains(find.caseName());
        assertThat(wrong.harms()).as("%s; %s", Corpus.name(entry), cases).containsExactly(find.harm());

        Outcome twin = exploreTwin(entry, find);

        assertThat(twin.failures()).as("the twin of %s", Corpus.name(entry)).isEmpty();
    }

    /** The cure can change the requests, and thereby the moments. Such a twin gets the same fault at its own moments. */
    private static Outcome exploreTwin(Class<?> entry, RecordedFind find) throws IOException {
        Outcome twin = Outcome.ofCases(entry, Variant.CORRECT, find.onlyThisCase());
        return Corpus.lastCases(entry).isEmpty() ? Outcome.ofCases(entry, Variant.CORRECT, find.sameFault()) : twin;
    }
}
