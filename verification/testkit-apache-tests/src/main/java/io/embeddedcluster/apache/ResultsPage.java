package io.embeddedcluster.apache;

import io.embeddedcluster.apache.Outcome.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The results on a page for users, below the text that introduces them. The results of single test classes can be replaced. */
final class ResultsPage {

    private static final String MARK = "<!-- results -->\n";
    private static final Pattern CLASS_ROW =
            Pattern.compile("(?m)^\\| `(.+)` \\| \\d+ \\| (\\d+) \\| (\\d+) \\| (\\d+) \\|$");
    private static final Pattern REASON_ROW = Pattern.compile("(?m)^\\| \\d+ \\| (.*) \\| (`.+) \\|$");
    private static final Pattern CLASS_WITH_COUNT = Pattern.compile("`([^`]+)` \\((\\d+)\\)");

    private final String title;
    private final Map<String, Counts> countsByClass = new TreeMap<>();

    /** For each reason, the number of tests in each class. */
    private final Map<String, Map<String, Integer>> reasons = new TreeMap<>();

    ResultsPage(String version, List<Outcome> outcomes) {
        title = "Version " + version + " of the tests, with JDK "
                + Runtime.version().feature() + ":\n";
        for (Outcome outcome : outcomes) {
            countsByClass.merge(outcome.className(), Counts.of(outcome), Counts::plus);
            if (!outcome.is(Kind.PASSED)) {
                addReason(outcome.reason(), outcome.className(), 1);
            }
        }
    }

    private void addReason(String reason, String className, int count) {
        reasons.computeIfAbsent(reason, first -> new TreeMap<>()).merge(className, count, Integer::sum);
    }

    /** Takes the results of all classes that have not run from the page. */
    void keepOtherClassesOf(Path page) throws IOException {
        String text = Files.readString(page);
        if (!text.contains(MARK + title)) {
            throw new IllegalStateException(page + " has results of other versions (expected: " + title.strip() + ")");
        }
        REASON_ROW
                .matcher(text)
                .results()
                .forEach(row -> CLASS_WITH_COUNT
                        .matcher(row.group(2))
                        .results()
                        .filter(tests -> !countsByClass.containsKey(tests.group(1)))
                        .forEach(tests -> addReason(row.group(1), tests.group(1), Integer.parseInt(tests.group(2)))));
        CLASS_ROW
                .matcher(text)
                .results()
                .forEach(row -> countsByClass.putIfAbsent(
                        row.group(1),
                        new Counts(
                                Integer.parseInt(row.group(2)),
                                Integer.parseInt(row.group(3)),
                                Integer.parseInt(row.group(4)))));
    }

    void write(Path page) throws IOException {
        String text = Files.readString(page);
        Files.writeString(page, text.substring(0, text.indexOf(MARK) + MARK.length()) + this);
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(
                title + "\n| Test class | Run | Passed | Failed | Not run |\n|---|--:|--:|--:|--:|\n");
        text.append(countsByClass.values().stream()
                .reduce(new Counts(0, 0, 0), Counts::plus)
                .row("**All**"));
        countsByClass.forEach((name, counts) -> text.append(counts.row("`" + name + "`")));
        text.append("\n## Why the others do not pass\n\n| Tests | Reason | Test classes |\n|--:|---|---|\n");
        reasons.forEach((reason, classes) -> text.append(reasonRow(reason, classes)));
        return text.toString();
    }

    private static String reasonRow(String reason, Map<String, Integer> classes) {
        String names = classes.entrySet().stream()
                .map(tests -> "`" + tests.getKey() + "` (" + tests.getValue() + ")")
                .collect(Collectors.joining(", "));
        return "| " + classes.values().stream().reduce(0, Integer::sum) + " | " + reason + " | " + names + " |\n";
    }

    private record Counts(int passed, int failed, int skipped) {

        static Counts of(Outcome outcome) {
            return switch (outcome.kind()) {
                case PASSED -> new Counts(1, 0, 0);
                case FAILED -> new Counts(0, 1, 0);
                case SKIPPED -> new Counts(0, 0, 1);
            };
        }

        Counts plus(Counts other) {
            return new Counts(passed + other.passed, failed + other.failed, skipped + other.skipped);
        }

        String row(String name) {
            return "| " + name + " | " + (passed + failed) + " | " + passed + " | " + failed + " | " + skipped + " |\n";
        }
    }
}
