package io.embeddedcluster.internal.explore.summary;

import io.embeddedcluster.internal.explore.explain.FindText;
import io.embeddedcluster.internal.explore.judge.FindKind;
import io.embeddedcluster.internal.explore.judge.Judgment;
import io.embeddedcluster.internal.explore.judge.Result;
import io.embeddedcluster.internal.explore.judge.SetAside;
import io.embeddedcluster.internal.explore.judge.Unjudged;
import io.embeddedcluster.internal.explore.judge.Words;
import io.embeddedcluster.internal.explore.plan.Case;
import io.embeddedcluster.internal.explore.plan.Shard;
import io.embeddedcluster.internal.explore.setting.ExplorationSpec;
import io.embeddedcluster.internal.explore.setting.Failures;
import io.embeddedcluster.internal.moment.ArmedFault;
import io.embeddedcluster.internal.text.Shown;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says what an exploration has tried.
 *
 * @param obstacle why the test was not explored; empty if it was
 * @param flakiness the line that reports a test that fails by chance without any fault; empty for another test
 * @param remarks one sentence each, such as why the runs have followed one another
 * @param untriedKinds the kinds of faults that the test gives no chance, each with its reason
 * @param isBySwitch whether the switch has explored the test, which has not asked for it
 */
public record Summary(
        String test,
        Shard shard,
        int runCount,
        Duration time,
        List<Row> rows,
        String obstacle,
        String flakiness,
        List<String> remarks,
        List<String> untriedKinds,
        boolean isBySwitch) {

    /** Stands between the failure of a case and the difference of its state. */
    public static final String DIFFERENCE = " | At rest, ";

    static final String NO_TIME = "the time of " + ExplorationSpec.MINUTES
            + " was over (expected: more minutes, or a further build that keeps the files for tools)";

    private static final int MOST_NOTES = 10;
    private static final int MOST_MOMENTS = 5;

    /** The sentences lose their secrets and their control characters. */
    public Summary {
        obstacle = Shown.text(obstacle);
        flakiness = Shown.line(flakiness);
        remarks = remarks.stream().map(Shown::text).toList();
        untriedKinds = untriedKinds.stream().map(Shown::line).toList();
    }

    /**
     * One case with its result.
     *
     * @param failure as in {@link JudgedCase}, like the notes, the signature and the line
     * @param triedAgo for a case that was not tried, how many explorations ago it was tried last; otherwise 0
     */
    public record Row(
            String name,
            List<ArmedFault.Aim> aims,
            Result result,
            String failure,
            List<String> notes,
            String signature,
            String line,
            int triedAgo) {

        /** The console, the pages and the file for tools all get these texts from here. */
        public Row {
            failure = Shown.text(failure);
            notes = notes.stream().map(Shown::line).toList();
            signature = Shown.text(signature);
            line = Shown.line(line);
        }

        Row again() {
            return new Row(name, aims, SetAside.sameAs(result), failure, notes, "", line, triedAgo);
        }

        /** {@return the case as a user reads it} */
        public String words() {
            return Shown.line(Case.words(aims));
        }

        String moment() {
            return aims.get(0).moment();
        }

        String faults() {
            String last = aims.get(aims.size() - 1).moment();
            return Case.faults(aims) + (last.equals(moment()) ? "" : " at " + last);
        }
    }

    /** {@return whether the exploration has found a bug that fails a build} */
    public boolean hasFinds(Failures failures) {
        return rows.stream().anyMatch(row -> row.result().isFind() && failures.has(row.result()));
    }

    // Reference settings#what-fails-the-build: Even with `embeddedcluster.explore.fail=none`, an `@ExploreTest` fails
    // if none of its runs [proves or excludes a bug](../explore-results.md#not-judged). The build also fails if the
    // testkit has stopped an exploration after its first runs, to protect [data that it cannot
    // restore](exploration.md#your-own-stores).
    /** {@return why the exploration fails a build although it has no such find} One shard may lack a judged case, because {@code merge} sees all of them. */
    public Optional<String> complaint(Failures failures) {
        if (isFlaky() && failures.has(Judgment.VIOLATION)) {
            return Optional.of(flakiness);
        }
        if (failures.hasUnexplored()
                && !isPostponed()
                && (!obstacle.isEmpty() || (isWithoutResult() && shard.equals(Shard.WHOLE)))) {
            return notExplored();
        }
        if (!obstacle.isEmpty() || hasFinds(failures)) {
            return Optional.empty();
        }
        if (isWithoutResult() && !isBySwitch && shard.equals(Shard.WHOLE)) {
            return Optional.of(title() + whyWithoutResult());
        }
        if (failures.hasNotes() && !notes().isEmpty()) {
            return Optional.of(title() + "the settings let notes fail the build.\n" + String.join("\n", notes()));
        }
        List<Row> unknown = rows.stream()
                .filter(row -> row.result().category() == Result.Category.UNKNOWN && failures.has(row.result()))
                .toList();
        return Optional.of(title() + "the settings let unknown results fail the build: " + counts(unknown) + ".")
                .filter(any -> !unknown.isEmpty());
    }

    Optional<String> notExplored() {
        return whyUnexplored().map(reason -> title() + "not explored, because " + reason);
    }

    /** {@return whether each run has skipped the work that its fault has waited for} One shard may have had bad luck. */
    boolean hasMissedAllMoments() {
        long missedCount = count(Judgment.NOT_REACHED::equals);
        return missedCount > 0
                && missedCount + count(Result.Category.NOT_TRIED) == rows.size()
                && shard.equals(Shard.WHOLE);
    }

    /** {@return sentences about the moments and faults that had no chance, and then the remarks} */
    public List<String> gaps() {
        return Stream.of(
                        momentsWithoutFaults().stream(),
                        untriedKinds.stream().map(kind -> "Not tried at all: " + kind + "."),
                        remarks.stream())
                .flatMap(some -> some)
                .toList();
    }

    /** {@return whether the exploration has proved nothing} */
    public boolean isWithoutResult() {
        return rows.stream().noneMatch(row -> row.result().isJudged());
    }

    /** {@return whether the test must wait for the next build} In the file for tools, only this obstacle names the setting. */
    public boolean isPostponed() {
        return obstacle.contains(ExplorationSpec.MINUTES);
    }

    /** {@return the reason and the remedy, if no case was judged} */
    public Optional<String> whyUnexplored() {
        return Optional.of(obstacle.isEmpty() ? whyWithoutResult() : obstacle + ".")
                .filter(any -> isWithoutResult());
    }

    private String whyWithoutResult() {
        if (rows.stream().allMatch(row -> row.result() == Unjudged.SPARED)) {
            return "no case could be judged, because none is left (expected: an application that sends requests of its own, and an except that does not leave out everything).";
        }
        boolean isUnreached = rows.stream().anyMatch(row -> row.result() == Judgment.NOT_REACHED);
        return "no case could be judged: " + counts(rows) + "."
                + (isUnreached
                        ? " If a table or a file survives a run, later runs can skip their work (expected: a @BeforeEach method that resets it)."
                        : " The section \"Not judged\" of docs/explore-results.md has the remedies.");
    }

    private static String counts(List<Row> some) {
        return CaseTable.byWords(some).entrySet().stream()
                .map(each -> each.getKey() + " (" + each.getValue().size() + ")")
                .collect(Collectors.joining("; "));
    }

    /** {@return one line for each note; notes that differ only in their numbers and values are one note} */
    private List<String> notes() {
        Map<String, String> lines = new LinkedHashMap<>();
        rows.forEach(row -> row.notes()
                .forEach(note -> lines.putIfAbsent(
                        note.replaceFirst("[\"\\d].*\\(", "("), "Note: after " + row.words() + ", " + note + ".")));
        return List.copyOf(lines.values());
    }

    /** {@return one line for each failure that no rule explains; failures that differ only in their numbers are one failure} */
    private List<String> unjudgedFailures() {
        Map<String, String> lines = new LinkedHashMap<>();
        rows.stream()
                .filter(row -> row.result().category() == Result.Category.UNKNOWN
                        && !row.failure().isEmpty())
                .sorted(Comparator.comparing(row -> row.result() == Judgment.REACHED_THE_TEST))
                .forEach(row -> lines.putIfAbsent(
                        row.failure().replaceAll("\\d+", ""),
                        "Not judged: after " + row.words() + ": " + row.failure()));
        return Stream.concat(
                        lines.values().stream().limit(MOST_NOTES),
                        Stream.of("The file for tools has " + number(lines.size() - MOST_NOTES, "further failure")
                                        + ".")
                                .filter(any -> lines.size() > MOST_NOTES))
                .toList();
    }

    String title() {
        return "Exploration of " + Shown.line(test) + (shard.equals(Shard.WHOLE) ? "" : ", shard " + shard) + ": ";
    }

    /** {@return what the exploration has found, in sentences that begin in lower case} */
    public String verdict() {
        return verdict(findsWithHarms());
    }

    private String verdict(String ofFinds) {
        if (!obstacle.isEmpty()) {
            return "not explored.";
        }
        if (isWithoutResult() && !isFlaky()) {
            return "no case could be judged." + furtherUndecided();
        }
        return hasBug()
                ? ofFinds + furtherUndecided()
                : undecided().map("undecided: "::concat).orElse(ofFinds);
    }

    private String furtherUndecided() {
        return undecided().map(" Undecided: "::concat).orElse("");
    }

    private String findsWithHarms() {
        if (tally().bugCount() == 0) {
            return hasBug() ? "only bugs that other tests have shown." : "no bug.";
        }
        String harms = Stream.concat(
                        finds().flatMap(find -> FindText.kindOf(find.failure()).stream())
                                .distinct()
                                .map(FindKind::word),
                        isFlaky() ? Stream.of("flaky") : Stream.empty())
                .collect(Collectors.joining(", "));
        return number(tally().bugCount(), "bug") + (harms.isEmpty() ? "" : " (" + harms + ")") + ".";
    }

    private boolean hasBug() {
        return isFlaky() || count(Result::showsBug) > 0;
    }

    /** {@return whether the test fails by chance without any fault} */
    public boolean isFlaky() {
        return !flakiness.isEmpty();
    }

    /** {@return the numbers of the bugs and of the undecided cases} */
    public Tally tally() {
        return new Tally(
                count(Result::isFind) + (isFlaky() ? 1 : 0), undecidedRows().count());
    }

    /** {@return the number of the {@linkplain Result#isUndecided undecided} cases, and the first of their failures} */
    public Optional<String> undecided() {
        long count = undecidedRows().count();
        return undecidedRows()
                .min(Comparator.comparing(row -> row.failure().isEmpty()))
                .map(row -> number(count, "case") + (count == 1 ? " fails" : " fail")
                        + ", and the testkit cannot tell why. After " + row.words() + ": "
                        + (row.failure().isEmpty() ? row.result().words() : Shown.line(row.failure())));
    }

    private Stream<Row> undecidedRows() {
        return rows.stream()
                .filter(row -> row.result().isUndecided() && !(isFlaky() && row.result() == Judgment.FLAKY));
    }

    /** {@return the first case of each bug} */
    public Stream<Row> finds() {
        return rows.stream().filter(row -> row.result().isFind());
    }

    private String sums() {
        return number(rows.size(), "case") + " in " + time.toSeconds() + " s: "
                + byCategory(results().toList());
    }

    /** {@return the result of each case} */
    public Stream<Result> results() {
        return rows.stream().map(Row::result);
    }

    /** {@return how many results each class has} */
    public static String byCategory(List<Result> results) {
        Map<Result.Category, Long> counts =
                results.stream().collect(Collectors.groupingBy(Result::category, Collectors.counting()));
        long acceptedCount = counts.getOrDefault(Result.Category.ACCEPTED, 0L);
        return counts.getOrDefault(Result.Category.PASSED, 0L) + " passed, "
                + results.stream().filter(Result::showsBug).count() + " with a bug, "
                + (acceptedCount == 0 ? "" : acceptedCount + " accepted, ")
                + counts.getOrDefault(Result.Category.UNKNOWN, 0L) + " not judged, "
                + counts.getOrDefault(Result.Category.NOT_TRIED, 0L) + " not tried.";
    }

    /** {@return the moments whose cases have all been left for a later build} */
    private Optional<String> momentsWithoutFaults() {
        Set<String> tried = rows.stream()
                .filter(row -> row.result() != Unjudged.NOT_TRIED)
                .flatMap(row -> row.aims().stream().map(ArmedFault.Aim::moment))
                .collect(Collectors.toSet());
        List<String> others = rows.stream()
                .map(Row::moment)
                .distinct()
                .filter(moment -> !tried.contains(moment))
                .toList();
        return Optional.of("No fault has come at: "
                        + others.stream().limit(MOST_MOMENTS).map(Shown::line).collect(Collectors.joining("; "))
                        + (others.size() > MOST_MOMENTS
                                ? "; and " + number(others.size() - MOST_MOMENTS, "further moment")
                                : "")
                        + ".")
                .filter(any -> !others.isEmpty());
    }

    /** {@return the line with which a program ends} Scripts read it. */
    public String lastLine() {
        long bugCount = tally().bugCount();
        String none = hasBug() ? "only bugs of other tests" : "no bug";
        return "Result: " + verdict((bugCount == 0 ? none : number(bugCount, "bug")) + ".");
    }

    /** {@return the head of the exploration on a page} */
    public String headline() {
        return Words.capitalized(verdict());
    }

    private long count(Result.Category category) {
        return count(result -> result.category() == category);
    }

    /** {@return the number of the cases with some results} */
    public long count(Predicate<Result> isCounted) {
        return results().filter(isCounted).count();
    }

    /** {@return the name of a test without its package} */
    public static String withoutPackage(String test) {
        return test.replaceFirst("^([a-z_]\\w*\\.)+(?=[A-Z])", "");
    }

    /** {@return a count with its noun} */
    public static String number(long count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }

    /** {@return the numbers of the results, the finds, the notes, and a table of all moments and faults} */
    public String text() {
        return text(true) + table();
    }

    /** {@return the {@link #text} for a console that has shown each find already} The long table would hide a find that fails the build. */
    public String textAfterFinds(Failures failures) {
        return text(false) + (hasFinds(failures) ? "" : table());
    }

    private String text(boolean withFinds) {
        if (!obstacle.isEmpty()) {
            return title() + "not explored, because " + obstacle + "\n";
        }
        List<String> lines = new ArrayList<>(List.of(title() + verdict(), sums()));
        CaseTable.byWords(rows).forEach((words, some) -> {
            Result result = some.getFirst().result();
            if (result.category() == Result.Category.UNKNOWN) {
                lines.add("  " + some.size() + " not judged: " + words);
            } else if (result == Unjudged.SPARED) {
                lines.add(
                        "  " + some.size() + " not tried on purpose, because the fault may hit the input of the test");
            }
        });
        if (isWithoutResult()) {
            lines.add("This exploration proves nothing.");
        }
        long earlierCount = rows.stream().filter(row -> row.triedAgo() > 0).count();
        if (earlierCount > 0) {
            lines.add("Earlier builds have tried " + earlierCount + " of the cases that this build has not tried.");
        }
        lines.addAll(gaps());
        if (withFinds) {
            finds().forEach(row -> lines.add(entry(row)));
        }
        if (isFlaky()) {
            lines.add(flakiness);
        }
        lines.addAll(unjudgedFailures());
        lines.addAll(notes().stream().limit(MOST_NOTES).toList());
        return String.join("\n", lines) + "\n";
    }

    /** A find that is only a warning fails no test, so the reports of the build get it from the summary. */
    private static String entry(Row find) {
        return "Bug: " + (FindText.isWhole(find.failure()) ? find.failure() : FindText.firstLine(find.failure()));
    }

    private String table() {
        return obstacle.isEmpty() ? CaseTable.of(rows) : "";
    }
}
