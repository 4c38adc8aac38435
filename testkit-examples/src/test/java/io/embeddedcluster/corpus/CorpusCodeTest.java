package io.embeddedcluster.corpus;

import io.embeddedcluster.corpus.Ledger.Measure;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the code that {@link CorpusFindsTest} has got. It only measures, because single entries can miss. {@link CorpusFiguresTest} judges the sums. */
@Tag("soak")
@Execution(ExecutionMode.CONCURRENT)
class CorpusCodeTest {

    @ParameterizedTest
    @MethodSource(Corpus.ENTRIES)
    void measurePrintedCode(Class<?> entry) throws IOException {
        Map<String, String> code = Corpus.printedCode(entry);

        for (int count = 0; count < Corpus.TRIES; count++) {
            Outcome outcome = Outcome.of(entry, Variant.WRONG, code);
            Corpus.note(entry, Measure.CODE_FAILS, outcome, outcome.hasFailedUnderItsFaults());
        }
    }
}
