package io.embeddedcluster.corpus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.embeddedcluster.corpus.Ledger.Measure;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.test.context.SpringBootTest;

/** A Spring entry has the result of {@link CorpusFindsTest} also with a new context for each case. */
@Tag("soak")
class CorpusContextsTest {

    private static final Pattern HARM = Pattern.compile("^ *([A-Z]+) {2}\\S", Pattern.MULTILINE);

    @ParameterizedTest
    @MethodSource(Corpus.ENTRIES)
    void newContextsGiveTheSameResult(Class<?> entry) {
        assumeThat(entry.isAnnotationPresent(SpringBootTest.class)).isTrue();
        List<String> withKeptContext = harms(Ledger.text(entry, Measure.FIND).orElseThrow());

        List<Throwable> finds = Outcome.inNewContexts(entry, Variant.WRONG).failures();

        assertThat(finds)
                .flatMap(find -> harms(String.valueOf(find.getMessage())))
                .isNotEmpty()
                .isEqualTo(withKeptContext);
        assertThat(Outcome.inNewContexts(entry, Variant.CORRECT).failures()).isEmpty();
    }

    /** {@return the first word of each find, such as {@code LOST}} */
    private static List<String> harms(String finds) {
        return HARM.matcher(finds).results().map(harm -> harm.group(1)).toList();
    }
}
