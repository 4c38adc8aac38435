package io.embeddedcluster.corpus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.embeddedcluster.corpus.Ledger.Measure;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Explores each wrong application with the defaults. The entries take turns at the {@link Cores}. {@code -Dcorpus.record} writes each {@link RecordedFind}. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("soak")
class CorpusFindsTest {

    private static final Pattern SECONDS = Pattern.compile("confirmed after (\\d+) s");

    @ParameterizedTest
    @MethodSource(Corpus.ENTRIES)
    void wrongApplicationIsFound(Class<?> entry) throws IOException {
        List<String> finds = Outcome.of(entry, Variant.WRONG, Map.of()).failures().stream()
                .map(failure -> String.valueOf(failure.getMessage()))
                .toList();

        String seconds = SECONDS.matcher(String.join("", finds))
                .results()
                .map(time -> time.group(1))
                .findFirst()
                .orElse("no");
        Ledger.add(entry, Measure.FIND, seconds, finds);
        if (System.getProperty("corpus.record") != null) {
            RecordedFind.record(entry);
        }
        if (Boolean.getBoolean("corpus.allowsMisses")) {
            assumeThat(finds)
                    .as("CorpusFiguresTest judges the number of misses")
                    .isNotEmpty();
        }
        assertThat(finds).as(entry.getName()).singleElement().asString().contains("\n  Fault  ");
    }
}
