package io.embeddedcluster.corpus;

import static org.assertj.core.api.Assumptions.assumeThat;

import io.embeddedcluster.corpus.Ledger.Measure;
import io.embeddedcluster.internal.explore.judge.Unjudged;
import io.embeddedcluster.internal.explore.summary.Summary;
import io.embeddedcluster.internal.explore.summary.SummaryFile;
import io.embeddedcluster.support.ExplorationFiles;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * The entries that the tests of the corpus run. {@code -Dcorpus=Commit} selects the entries whose full names match this pattern. {@code
 * -Dcorpus.tries=20} sets how often a twin and the printed code run.
 */
final class Corpus {

    static final String ENTRIES = "io.embeddedcluster.corpus.Corpus#entries";
    static final int TRIES = Integer.getInteger("corpus.tries", 1);

    private static final Pattern HARM = Pattern.compile("^ *([A-Z]+(?: DONE)?) {2}\\S", Pattern.MULTILINE);

    private Corpus() {}

    static List<Class<?>> entries() {
        Pattern wanted = Pattern.compile(System.getProperty("corpus", ""));
        return all().stream()
                .filter(entry -> wanted.matcher(entry.getName()).find())
                .toList();
    }

    static List<Class<?>> all() {
        return ReflectionSupport.findAllClassesInPackage(
                        Entry.class.getPackageName(),
                        type -> Entry.class.isAssignableFrom(type) && !Modifier.isAbstract(type.getModifiers()),
                        name -> true)
                .stream()
                .sorted(Comparator.comparing(Class::getName))
                .toList();
    }

    /** {@return a name such as {@code kafka.OwnRetries}} */
    static String name(Class<?> entry) {
        return entry.getName().substring(Entry.class.getPackageName().length() + 1);
    }

    /** {@return the cases of the last exploration of an entry, without the cases that spare the input of the test} */
    static List<Summary.Row> lastCases(Class<?> entry) throws IOException {
        List<Summary.Row> rows = new ArrayList<>();
        for (Path file : ExplorationFiles.of(entry)) {
            rows.addAll(SummaryFile.read(file).rows());
        }
        return rows.stream().filter(row -> row.result() != Unjudged.SPARED).toList();
    }

    /** {@return the parameters of a {@link PlainRun} with the code of the last find} Without a find, it aborts the test. */
    static Map<String, String> printedCode(Class<?> entry) {
        String all = Ledger.text(entry, Measure.FIND).orElse("");
        String find = all.substring(Math.max(0, all.lastIndexOf("To repeat it")));
        assumeThat(find).contains("world.faults()");
        return Map.of(PlainRun.CODE, find);
    }

    /** {@return the first word of each find in a text, such as {@code LOST}} */
    static List<String> harms(String finds) {
        return HARM.matcher(finds).results().map(harm -> harm.group(1)).toList();
    }

    static void note(Class<?> entry, Measure measure, Outcome outcome, boolean isYes) throws IOException {
        Ledger.add(entry, measure, isYes ? "yes" : "no", outcome.reasons());
    }
}
