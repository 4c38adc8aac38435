package io.embeddedcluster.apache;

import io.embeddedcluster.apache.Outcome.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Writes the results into a page for users, below the text that introduces them. */
final class ResultsPage {

    private static final String MARK = "<!-- results -->\n";

    private ResultsPage() {}

    static void write(Path page, String version, List<Outcome> outcomes) throws IOException {
        String text = Files.readString(page);
        int end = text.indexOf(MARK) + MARK.length();
        Files.writeString(page, text.substring(0, end) + results(version, outcomes));
    }

    static String results(String version, List<Outcome> outcomes) {
        StringBuilder text = new StringBuilder("Version " + version + " of the tests, with JDK "
                + Runtime.version().feature() + ":\n\n| Test class | Run | Passed | Failed | Not run |\n"
                + "|---|--:|--:|--:|--:|\n");
        text.append(row("**All**", outcomes));
        outcomes.stream()
                .collect(Collectors.groupingBy(Outcome::className, TreeMap::new, Collectors.toList()))
                .forEach((name, ofClass) -> text.append(row("`" + name + "`", ofClass)));
        text.append("\n## Why the others do not pass\n\n| Tests | Reason |\n|--:|---|\n");
        Map<String, Long> reasons = outcomes.stream()
                .filter(outcome -> !outcome.is(Kind.PASSED))
                .collect(Collectors.groupingBy(Outcome::reason, TreeMap::new, Collectors.counting()));
        reasons.forEach((reason, count) -> text.append("| " + count + " | " + reason + " |\n"));
        return text.toString();
    }

    private static String row(String name, List<Outcome> outcomes) {
        long passed = count(outcomes, Kind.PASSED);
        long failed = count(outcomes, Kind.FAILED);
        return "| " + name + " | " + (passed + failed) + " | " + passed + " | " + failed + " | "
                + count(outcomes, Kind.SKIPPED) + " |\n";
    }

    private static long count(List<Outcome> outcomes, Kind kind) {
        return outcomes.stream().filter(outcome -> outcome.is(kind)).count();
    }
}
