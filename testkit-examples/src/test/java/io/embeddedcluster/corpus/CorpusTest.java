package io.embeddedcluster.corpus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.embeddedcluster.corpus.Ledger.Measure;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Explores each application of the corpus and its twin, with the defaults, and notes the results in the {@link Ledger}. {@code -Dcorpus=Commit}
 * selects the entries whose full names match this pattern. {@code -Dcorpus.tries=20} sets how often a twin and the printed code run.
 */
@Tag("soak")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class CorpusTest {

    private static final int TRIES = Integer.getInteger("corpus.tries", 1);
    private static final Map<String, String> REAL_ENGINES =
            Map.of("embeddedcluster.engine", "kafka", "embeddedredis.engine", "redis");
    private static final Pattern SECONDS = Pattern.compile("confirmed after (\\d+) s");

    static List<Class<?>> entries() {
        Pattern wanted = Pattern.compile(System.getProperty("corpus", ""));
        return ReflectionSupport.findAllClassesInPackage(
                        Entry.class.getPackageName(),
                        type -> Entry.class.isAssignableFrom(type) && !Modifier.isAbstract(type.getModifiers()),
                        name -> wanted.matcher(name).find())
                .stream()
                .sorted(Comparator.comparing(Class::getName))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("entries")
    @Order(1)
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
        assertThat(finds).as(entry.getName()).singleElement().asString().contains("\nFault: ");
    }

    @ParameterizedTest
    @MethodSource("entries")
    void twinPasses(Class<?> entry) throws IOException {
        List<Throwable> failures = new ArrayList<>();
        for (int count = 0; count < TRIES; count++) {
            Outcome outcome = Outcome.of(entry, Variant.CORRECT, Map.of());
            note(entry, Measure.TWIN_PASSES, outcome, outcome.failures().isEmpty());
            failures.addAll(outcome.failures());
        }

        assertThat(failures).as(entry.getName()).isEmpty();
    }

    /** The next three methods only measure, because single entries can miss. {@link CorpusFiguresTest} judges their sums. */
    @ParameterizedTest
    @MethodSource("entries")
    void measurePrintedCode(Class<?> entry) throws IOException {
        Map<String, String> code = Map.of(PlainRun.CODE, find(entry));

        for (int count = 0; count < TRIES; count++) {
            Outcome outcome = Outcome.of(entry, Variant.WRONG, code);
            note(entry, Measure.CODE_FAILS, outcome, outcome.hasFailedUnderItsFaults());
        }
    }

    /** A Spring test reads only the settings of the JVM. The twin runs too, because a real timeout can outlast the wait of a test. */
    @ParameterizedTest
    @MethodSource("entries")
    void measurePrintedCodeOnRealServers(Class<?> entry) throws IOException {
        assumeThat(entry.getPackageName()).doesNotMatch(".*(zookeeper|rabbitmq|jms|rocketmq|zeromq)");
        Map<String, String> code = Map.of(PlainRun.CODE, find(entry));

        REAL_ENGINES.forEach(System::setProperty);
        try {
            Outcome wrong = Outcome.of(entry, Variant.WRONG, code);
            note(entry, Measure.CODE_FAILS_ON_REAL_SERVERS, wrong, wrong.hasFailedUnderItsFaults());
            if (wrong.hasFailedUnderItsFaults()) {
                Outcome twin = Outcome.of(entry, Variant.CORRECT, code);
                note(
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
    @MethodSource("entries")
    void measureDefaultChaos(Class<?> entry) throws IOException {
        Outcome outcome = Outcome.of(entry, Variant.WRONG, Map.of(DefaultChaos.SWITCH, "true"));

        note(entry, Measure.CHAOS_FAILS, outcome, outcome.hasFailedInChaos());
    }

    private static String find(Class<?> entry) {
        String all = Ledger.text(entry, Measure.FIND).orElse("");
        String find = all.substring(Math.max(0, all.lastIndexOf("To repeat it")));
        assumeThat(find).contains("world.faults()");
        return find;
    }

    private static void note(Class<?> entry, Measure measure, Outcome outcome, boolean isYes) throws IOException {
        Ledger.add(entry, measure, isYes ? "yes" : "no", outcome.reasons());
    }
}
