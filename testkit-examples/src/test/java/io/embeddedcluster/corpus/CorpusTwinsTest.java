package io.embeddedcluster.corpus;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.corpus.Ledger.Measure;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Explores the plan of each corrected twin. With {@code -Dcorpus.further}, further cases fill the default time, as they do for users. */
@Tag("soak")
class CorpusTwinsTest {

    @ParameterizedTest
    @MethodSource(Corpus.ENTRIES)
    void twinPasses(Class<?> entry) throws IOException {
        List<Throwable> failures = new ArrayList<>();
        for (int count = 0; count < Corpus.TRIES; count++) {
            Outcome outcome = count == 0 ? Outcome.of(entry, Variant.CORRECT, Map.of()) : Outcome.ofLaterBuild(entry);
            Corpus.note(entry, Measure.TWIN_PASSES, outcome, outcome.failures().isEmpty());
            failures.addAll(outcome.failures());
        }

        assertThat(failures).as(entry.getName()).isEmpty();
    }
}
