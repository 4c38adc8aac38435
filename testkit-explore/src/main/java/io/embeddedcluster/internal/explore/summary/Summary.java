package io.embeddedcluster.internal.explore.summary;

import io.embeddedcluster.internal.explore.explain.FindText;
import io.embeddedcluster.internal.explore.judge.FindKind;
import io.embeddedcluster.internal.explore.judge.Judgment;
import io.embeddedcluster.internal.explore.judge.Result;
import io.embeddedcluster.internal.explore.judge.SetAside;
import io.embeddedcluster.internal.explore.judge.Unjudged;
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
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says what an exploration has tried.
 *
 * @param obstacle why the test was not explored; empty if it was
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
        remarks = remarks.stream().map(Shown::text).toList();
        untriedKinds = untriedKinds.stream().map(Shown::line).toList();
    }

    /**
     * One case with its result.
     *
     * @param failure as in {@link JudgedCase}, like the notes and the signature
     * @param triedAgo for a case that was not tried, how many explorations ago it was tried last; otherwise 0
     */
    public record Row(
            String name,
            List<ArmedFault.Aim> aims,
            Result result,
            String failure,
            List<String> notes,
            String signature,
            int triedAgo) {

        /** The console, the pages and the file for tools all get these texts from here. */
        public Row {
            failure = Shown.text(failure);
            notes = notes.stream().map(Shown::line).toList();
            signature = Shown.text(signature);
        }

        Row again() {
            return new Row(name, aims, SetAside.sameAs(result), failure, notes, "", triedAgo);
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

    /** {@return why the exploration fails a build although it has no such find} One shard may lack a judged case, because {@code merge} sees all of them. */
    public Optional<String> complaint(Failures failures) {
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

    /** {@return whether the test must wait for the next build} In each release, only this obstacle names the setting. */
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
        return byResult(some).entrySet().stream()
                .map(each -> each.getKey().words() + " (" + each.getValue().size() + ")")
                .collect(Collectors.joining("; "));
    }

    /** {@return one line for each note; notes that differ only in their numbers and values are one note} */
    private List<String> notes() {
        Map<String, String> lines = new LinkedHashMap<>();
        rows.forEach(row -> row.notes()
                .forEach(note -> lines.putIfAbsent(
                        note.replaceAll("\".*?\"|\\d+( times)?|once|twice|s\\b", ""),
                        "Note: after " + Shown.line(row.name()) + ", " + note + ".")));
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
                        "Not judged: after " + Shown.line(row.name()) + ": " + row.failure()));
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

    /** {@return what the exploration has found, as one short sentence that begins in lower case} */
    public String verdict() {
        if (!obstacle.isEmpty() || isWithoutResult()) {
            return obstacle.isEmpty() ? "no case could be judged." : "not explored.";
        }
        String harms = finds().flatMap(find -> FindText.kindOf(find.failure()).stream())
                .distinct()
                .map(FindKind::word)
                .collect(Collectors.joining(", "));
        if (count(Result::isFind) == 0) {
            return count(Result::showsBug) == 0 ? "no bug." : "only bugs that other tests have shown.";
        }
        return number(count(Result::isFind), "bug") + (harms.isEmpty() ? "" : " (" + harms + ")") + ".";
    }

    /** {@return the first case of each bug} */
    public Stream<Row> finds() {
        return rows.stream().filter(row -> row.result().isFind());
    }

    private String sums() {
        long acceptedCount = count(Result.Category.ACCEPTED);
        return number(rows.size(), "case") + " in " + time.toSeconds() + " s: "
                + count(Result.Category.PASSED) + " passed, "
                + count(Result::showsBug) + " with a bug, "
                + (acceptedCount == 0 ? "" : acceptedCount + " accepted, ")
                + count(Result.Category.UNKNOWN) + " not judged, " + count(Result.Category.NOT_TRIED) + " not tried.";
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
        long findCount = count(Result::isFind);
        if (!obstacle.isEmpty() || isWithoutResult()) {
            return "Result: " + verdict();
        }
        String none = rows.stream().anyMatch(row -> row.result().showsBug()) ? "only finds of other tests" : "no find";
        return "Result: " + (findCount == 0 ? none : number(findCount, "find")) + "." + openFailures();
    }

    /** {@return the head of the exploration on a page} */
    public String headline() {
        return FindText.sentence(verdict()) + (isWithoutResult() ? "" : openFailures());
    }

    private String openFailures() {
        return openFailureCount() == 0
                ? ""
                : " The test has failed in " + number(openFailureCount(), "case") + " that could not be judged.";
    }

    /** {@return in how many cases the test has failed after a fault, and the testkit can neither blame nor clear the application} */
    private long openFailureCount() {
        return rows.stream()
                .filter(row -> row.result() == Judgment.NO_WITNESS
                        || row.result() == SetAside.POSTPONED
                        || row.result() == Unjudged.FAULT_LASTED
                        || row.result() == Judgment.JUDGED_EARLY)
                .count();
    }

    private long count(Result.Category category) {
        return count(result -> result.category() == category);
    }

    /** {@return the number of the cases with some results} */
    public long count(Predicate<Result> isCounted) {
        return rows.stream().map(Row::result).filter(isCounted).count();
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
        byResult(rows).forEach((result, some) -> {
            if (result.category() == Result.Category.UNKNOWN) {
                lines.add("  " + some.size() + " not judged: " + result.words());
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
        lines.addAll(unjudgedFailures());
        lines.addAll(notes().stream().limit(MOST_NOTES).toList());
        return String.join("\n", lines) + "\n";
    }

    /** A find that is only a warning fails no test, so the reports of the build get it from the summary. */
    private static String entry(Row find) {
        return "Find: " + (FindText.isWhole(find.failure()) ? find.failure() : FindText.firstLine(find.failure()));
    }

    private String table() {
        if (!obstacle.isEmpty()) {
            return "";
        }
        List<String> lines = new ArrayList<>();
        rows.stream()
                .collect(Collectors.groupingBy(Row::moment, LinkedHashMap::new, Collectors.toList()))
                .forEach((moment, ofMoment) -> {
                    lines.add(moment);
                    byWords(ofMoment).forEach((words, some) -> lines.add("  " + words + ": " + faults(some)));
                });
        return lines.stream().map(line -> Shown.line(line) + "\n").collect(Collectors.joining());
    }

    private static Map<String, List<Row>> byWords(List<Row> some) {
        return byResult(some).values().stream()
                .flatMap(List::stream)
                .collect(Collectors.groupingBy(row -> row.result().words(), LinkedHashMap::new, Collectors.toList()));
    }

    private static Map<Result, List<Row>> byResult(List<Row> some) {
        return some.stream()
                .collect(Collectors.groupingBy(
                        Row::result,
                        () -> new TreeMap<>(Comparator.comparingInt(Result.all()::indexOf)),
                        Collectors.toList()));
    }

    /** {@return each fault with the numbers of its calls, as in {@code lose-answer [1, 3]}} */
    private static String faults(List<Row> some) {
        return some.stream()
                .collect(Collectors.groupingBy(
                        Row::faults,
                        LinkedHashMap::new,
                        Collectors.mapping(row -> row.aims().get(0).call(), Collectors.toCollection(TreeSet::new))))
                .entrySet()
                .stream()
                .map(fault -> fault.getKey() + " " + fault.getValue())
                .collect(Collectors.joining(", "));
    }
}
