package io.embeddedcluster.corpus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.embeddedcluster.corpus.Ledger.Measure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Judges the sums of the {@link Ledger} after the other tests of the corpus have run. With {@code -Dcorpus.rewrite}, it writes them into the page of the benchmark. */
@Tag("soak")
class CorpusFiguresTest {

    private static final Path PAGE = Path.of("..", "verification", "testkit-benchmarks", "README.md");
    private static final int QUICK_SECONDS = 10;
    private static final int EARLY_RUN_COUNT = 20;
    private static final Pattern RUN_OF_FIND = Pattern.compile("Found +in run (\\d+)");

    private final List<Class<?>> entries = Corpus.entries();

    private List<List<String>> measured(Measure measure, List<Class<?>> some) {
        return some.stream()
                .map(entry -> Ledger.tries(entry, measure))
                .filter(tries -> !tries.isEmpty())
                .toList();
    }

    private long count(Measure measure, Predicate<List<String>> counts) {
        return measured(measure, entries).stream().filter(counts).count();
    }

    private static boolean isFound(List<String> seconds) {
        return !seconds.contains("no");
    }

    private static boolean isQuick(List<String> seconds) {
        return isFound(seconds) && Integer.parseInt(seconds.get(0)) < QUICK_SECONDS;
    }

    private static boolean isFoundEarly(Class<?> entry) {
        Matcher run = RUN_OF_FIND.matcher(Ledger.text(entry, Measure.FIND).orElse(""));
        return run.find() && Integer.parseInt(run.group(1)) <= EARLY_RUN_COUNT;
    }

    private static boolean isUsual(List<String> tries) {
        return Collections.frequency(tries, "yes") * 10 >= tries.size() * 9;
    }

    private String row(String title, Measure measure, Predicate<List<String>> counts) {
        Map<Boolean, List<Class<?>>> columns = entries.stream()
                .collect(Collectors.partitioningBy(
                        entry -> entry.getPackageName().matches(".*(kafka|zookeeper|redis|several)")));
        return "| " + title + " | " + cells(measured(measure, columns.get(true)), counts) + " | "
                + cells(measured(measure, columns.get(false)), counts) + " |\n";
    }

    private static String cells(List<List<String>> measured, Predicate<List<String>> counts) {
        return measured.stream().filter(counts).count() + " of " + measured.size() + " | "
                + measured.stream().mapToInt(List::size).min().orElse(0);
    }

    /** {@return the table, which this method also prints} */
    private static String publish(String name, String... rows) throws IOException {
        String table = "Measured on " + LocalDate.now(ZoneOffset.UTC) + ", with "
                + Runtime.getRuntime().availableProcessors()
                + " cores.\n\n| | Kafka, ZooKeeper and Redis | Tries of each | Other systems and share groups | Tries of each |\n|---|--:|--:|--:|--:|\n"
                + String.join("", rows);
        System.out.println(table);
        if (System.getProperty("corpus.rewrite") != null) {
            String place = "(?s)(?<=<!-- " + name + " -->\n).*(?=<!-- end of " + name + " -->)";
            Files.writeString(PAGE, Files.readString(PAGE).replaceFirst(place, Matcher.quoteReplacement(table)));
        }
        return table;
    }

    @Test
    void randomFaultsFindNoMoreThanAnExploration() throws IOException {
        assumeThat(measured(Measure.CHAOS_FAILS, entries)).isNotEmpty();

        String table = publish(
                "corpus-compared",
                row("a default `@ChaosTest` fails", Measure.CHAOS_FAILS, CorpusFiguresTest::isUsual),
                row(
                        "the printed code fails on real servers",
                        Measure.CODE_FAILS_ON_REAL_SERVERS,
                        CorpusFiguresTest::isUsual),
                row(
                        "its twin does not fail there with the same code",
                        Measure.TWIN_PASSES_ON_REAL_SERVERS,
                        CorpusFiguresTest::isUsual));

        assertThat(count(Measure.FIND, CorpusFiguresTest::isFound))
                .as(table)
                .isGreaterThanOrEqualTo(count(Measure.CHAOS_FAILS, CorpusFiguresTest::isUsual));
    }

    @Test
    void mostBugsAreFoundAndRepeatedAndNoTwinIsBlamed() throws IOException {
        String table = publish(
                "corpus",
                row("a default `@ExploreTest` finds the bug", Measure.FIND, CorpusFiguresTest::isFound),
                row("it does so within " + QUICK_SECONDS + " s", Measure.FIND, CorpusFiguresTest::isQuick),
                row("the corrected twin always passes", Measure.TWIN_PASSES, tries -> !tries.contains("no")),
                row("the printed code fails in 90 % of its runs", Measure.CODE_FAILS, CorpusFiguresTest::isUsual));

        // The seconds depend on the machine, so only the table has them.
        assertThat(entries.stream().filter(CorpusFiguresTest::isFoundEarly).count() * 10)
                .as("ten times the finds within %d runs", EARLY_RUN_COUNT)
                .isGreaterThanOrEqualTo(entries.size() * 8L);
        long foundCount = count(Measure.FIND, CorpusFiguresTest::isFound);
        assertThat(foundCount * 10).as(table).isGreaterThanOrEqualTo(entries.size() * 9L);
        assertThat(count(Measure.CODE_FAILS, CorpusFiguresTest::isUsual) * 10)
                .as(table)
                .isGreaterThanOrEqualTo(foundCount * 8);
        assertThat(count(Measure.TWIN_PASSES, tries -> !tries.contains("no")))
                .as(table)
                .isEqualTo(entries.size());
    }
}
