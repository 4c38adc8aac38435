package io.embeddedcluster.corpus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.embeddedcluster.corpus.Ledger.Measure;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.test.context.SpringBootTest;

/** A Spring entry has the result of {@link CorpusFindsTest} also with a new context for each case. */
@Tag("soak")
class CorpusContextsTest {

    @ParameterizedTest
    @MethodSource(Corpus.ENTRIES)
    void newContextsGiveTheSameResult(Class<?> entry) {
        assumeThat(entry.isAnnotationPresent(SpringBootTest.class)).isTrue();
        List<String> withKeptContext =
                Corpus.harms(Ledger.text(entry, Measure.FIND).orElseThrow());

        List<Throwable> finds = Outcome.inNewContexts(entry, Variant.WRONG).failures();

        assertThat(finds)
                .flatMap(find -> Corpus.harms(String.valueOf(find.getMessage())))
                .hasSameSizeAs(finds)
                .isEqualTo(withKeptContext);
        assertThat(Outcome.inNewContexts(entry, Variant.CORRECT).failures()).isEmpty();
    }
}
