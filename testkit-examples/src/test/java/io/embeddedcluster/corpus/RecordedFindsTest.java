package io.embeddedcluster.corpus;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

/** No entry escapes {@code deep explore}. */
class RecordedFindsTest {

    @Test
    void eachEntryHasItsLine() throws IOException {
        assertThat(RecordedFind.lines().keySet())
                .as("\".ci/run deep corpus -Dcorpus=NAME -Dcorpus.record\" writes a line")
                .containsExactlyInAnyOrderElementsOf(
                        Corpus.all().stream().map(Corpus::name).toList());
    }
}
