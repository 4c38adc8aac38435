package io.embeddedcluster.corpus;

import static org.assertj.core.api.Assumptions.assumeThat;

import io.embeddedcluster.corpus.Ledger.Measure;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the finds of {@link CorpusFindsTest} with real servers and with random faults. It only measures, because single entries can miss. */
@Tag("soak")
class CorpusMeasuresTest {

    private static final Map<String, String> REAL_ENGINES =
            Map.of("embeddedcluster.engine", "kafka", "embeddedredis.engine", "redis");

    /** A Spring test reads only the settings of the JVM. The twin runs too, because a real timeout can outlast the wait of a test. */
    @ParameterizedTest
    @MethodSource(Corpus.ENTRIES)
    void measurePrintedCodeOnRealServers(Class<?> entry) throws IOException {
        assumeThat(entry.getPackageName()).doesNotMatch(".*(registry|zookeeper|rabbitmq|jms|rocketmq|zeromq|sql)");
        Map<String, String> code = Corpus.printedCode(entry);

        REAL_ENGINES.forEach(System::setProperty);
        try {
            Outcome wrong = Outcome.of(entry, Variant.WRONG, code);
            Corpus.note(entry, Measure.CODE_FAILS_ON_REAL_SERVERS, wrong, wrong.hasFailedUnderItsFaults());
            if (wrong.hasFailedUnderItsFaults()) {
                Outcome twin = Outcome.of(entry, Variant.CORRECT, code);
                Corpus.note(
                        entry,
                        Measure.TWIN_PASSES_ON_REAL_SERVERS,
                        twin,
                        twin.failures().isEmpty());
            }
        } finally {
            REAL_ENGINES.keySet().forEach(System::clearProperty);
        }
    }

    @ParameterizedTest
    @MethodSource(Corpus.ENTRIES)
    void measureDefaultChaos(Class<?> entry) throws IOException {
        Outcome outcome = Outcome.of(entry, Variant.WRONG, Map.of(DefaultChaos.SWITCH, "true"));

        Corpus.note(entry, Measure.CHAOS_FAILS, outcome, outcome.hasFailedInChaos());
    }
}
