package io.embeddedcluster.internal.explore.plan.agenda;

import io.embeddedcluster.internal.explore.judge.Judgment;
import io.embeddedcluster.internal.explore.judge.Result;
import io.embeddedcluster.internal.explore.judge.SetAside;
import io.embeddedcluster.internal.explore.judge.Unjudged;
import io.embeddedcluster.internal.explore.plan.Case;
import io.embeddedcluster.internal.explore.plan.Shard;
import io.embeddedcluster.internal.explore.summary.JudgedCase;
import io.embeddedcluster.internal.explore.summary.ResultFiles;
import io.embeddedcluster.internal.explore.summary.Summary;
import io.embeddedcluster.internal.explore.summary.SummaryFile;
import io.embeddedcluster.internal.host.RandomStreams;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * The results in the file of the last exploration of a test. They decide the order of the cases, so that each build gets further. A result of this file
 * never counts as a result of the present exploration.
 *
 * @param rows by the name of the case
 * @param damage why the file could not be read
 * @param others the tests of the present build, whose results change the order too
 */
public record EarlierResults(Map<String, Summary.Row> rows, Optional<String> damage, Optional<OtherTests> others) {

    private EarlierResults(Map<String, Summary.Row> rows, Optional<String> damage) {
        this(rows, damage, Optional.empty());
    }

    /** The results of a test that was never explored. */
    public static final EarlierResults NONE = new EarlierResults(Map.of(), Optional.empty());

    /** The most promising cases come first with each seed. */
    static final int FIXED_CASES = 8;

    private static final Set<Result> SUSPICIOUS = Set.of(
            Judgment.VIOLATION,
            Judgment.DEADLINE,
            SetAside.NOT_REPEATED,
            SetAside.POSTPONED,
            SetAside.NOT_IN_REAL_TIME);

    /** Reads the file of the last exploration, if there is one. */
    public static EarlierResults read(ResultFiles files, Shard shard) {
        try {
            Path file = files.summary(shard);
            return Files.exists(file) ? of(SummaryFile.read(file)) : NONE;
        } catch (IOException | IllegalArgumentException damage) {
            return new EarlierResults(
                    Map.of(), Optional.of("The earlier results could not be read: " + damage.getMessage()));
        }
    }

    private static EarlierResults of(Summary summary) {
        Map<String, Summary.Row> rows = new LinkedHashMap<>();
        summary.rows().forEach(row -> rows.put(row.name(), row));
        return new EarlierResults(rows, Optional.empty());
    }

    /** {@return these results, with the results of the other tests of this build} */
    public EarlierResults beside(OtherTests tests) {
        return new EarlierResults(rows, damage, Optional.of(tests));
    }

    /** {@return a number that is lowest for a test with a find, then for a test that was never tried, and then for the oldest results} */
    public int turnOfTest() {
        if (hasFind()) {
            return Integer.MIN_VALUE;
        }
        return -rows.values().stream()
                .mapToInt(row -> triedAgo(row.name()))
                .filter(ago -> ago > 0)
                .min()
                .orElse(Integer.MAX_VALUE);
    }

    /** {@return the rows for a build that has no time for the test, so that the next build still knows what was tried} */
    public List<Summary.Row> untried() {
        return rows.values().stream()
                .map(row -> new Summary.Row(
                        row.name(),
                        row.aims(),
                        Unjudged.NOT_TRIED,
                        "",
                        List.of(),
                        "",
                        "",
                        SUSPICIOUS.contains(row.result()) ? 0 : triedAgo(row.name())))
                .toList();
    }

    /** {@return the row of a case in the present exploration, which remembers when the case was tried last} */
    public Summary.Row row(Case planned, JudgedCase ended) {
        return new Summary.Row(
                planned.name(),
                planned.aims(),
                ended.result(),
                ended.failure(),
                ended.notes(),
                ended.signature(),
                ended.line(),
                ended.result() == Unjudged.NOT_TRIED ? triedAgo(planned.name()) : 0);
    }

    /** {@return whether an earlier build has tried a case} */
    public boolean haveTried(Case planned) {
        return triedAgo(planned.name()) > 0;
    }

    /** {@return how many explorations before the present one the case was tried last; 0 if it was never tried} */
    private int triedAgo(String name) {
        Summary.Row row = rows.get(name);
        if (row == null || row.result() == Unjudged.SPARED) {
            return 0;
        }
        return row.result() != Unjudged.NOT_TRIED ? 1 : row.triedAgo() == 0 ? 0 : row.triedAgo() + 1;
    }

    /**
     * Returns the earlier finds and unconfirmed failures, then the cases that were never tried, and then the others, the oldest result first. Among equals, the seed varies the
     * order of the plan: each case can come early, and a promising case does so more often.
     */
    List<Case> order(List<Case> plan, long seed) {
        RandomGenerator random = new RandomStreams(seed).stream("order of cases");
        Map<Case, Double> places = new HashMap<>();
        for (int index = 0; index < plan.size(); index++) {
            places.put(plan.get(index), index < FIXED_CASES ? index - FIXED_CASES : index * random.nextDouble());
        }
        Set<Case> suspicious = plan.stream().filter(this::wasSuspicious).collect(Collectors.toSet());
        return plan.stream()
                .sorted(Comparator.comparing((Case planned) -> !suspicious.contains(planned))
                        .thenComparingInt(this::turnOf)
                        .thenComparingDouble(planned -> places.getOrDefault(planned, 0.0)))
                .toList();
    }

    /** {@return a number that is lowest for the cases that were never tried, then for the cases of other tests, and then for the oldest results} */
    int turnOf(Case planned) {
        boolean isShared = others.filter(tests -> tests.haveJudged(planned)).isPresent();
        return triedAgo(planned.name()) == 0 ? Integer.MIN_VALUE + (isShared ? 1 : 0) : -triedAgo(planned.name());
    }

    /** A search learns a pair of faults only from the run of its first fault, so this case is suspicious too. */
    boolean wasSuspicious(Case planned) {
        return others.filter(tests -> tests.haveFailed(planned)).isPresent()
                || rows.values().stream()
                        .filter(row -> SUSPICIOUS.contains(row.result())
                                || (row.result().showsBug() && !hasFind()))
                        .anyMatch(row ->
                                row.name().equals(planned.name()) || row.name().startsWith(planned.name() + Case.THEN));
    }

    /** A test can also have shown only the bugs of other tests. */
    private boolean hasFind() {
        return rows.values().stream().anyMatch(row -> row.result().isFind());
    }
}
