package io.embeddedcluster.corpus;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** No entry escapes {@code deep explore}. */
class RecordedFindsTest {

    private final List<Class<?>> all = Corpus.all();

    @Test
    void eachEntryHasItsLine() throws IOException {
        assertThat(RecordedFind.lines().keySet())
                .as("\".ci/run deep corpus -Dcorpus=NAME -Dcorpus.record\" writes a line")
                .containsExactlyInAnyOrderElementsOf(
                        all.stream().map(Corpus::name).toList());
    }

    @Test
    void eachEntryHasOneTurnInEachRotation() {
        assertThat(IntStream.range(1_000, 1_000 + Corpus.TURNS).boxed().flatMap(turn -> Corpus.inTurn(turn).stream()))
                .containsExactlyInAnyOrderElementsOf(all);
    }
}
