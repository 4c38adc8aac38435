package io.embeddedcluster.internal.explore.summary;

import io.embeddedcluster.internal.explore.judge.Result;
import io.embeddedcluster.internal.explore.plan.Baselines;
import io.embeddedcluster.internal.explore.plan.Case;
import io.embeddedcluster.internal.explore.plan.Shard;
import io.embeddedcluster.internal.explore.setting.AcceptedFinds;
import io.embeddedcluster.internal.explore.setting.AcceptedFinds.Line;
import io.embeddedcluster.internal.explore.setting.ExplorationSpec;
import io.embeddedcluster.internal.moment.ArmedFault;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Names the lines of the {@link AcceptedFinds} that accept nothing. A line gets no remark only because its test has not run, or because its case was
 * left out, was not tried, or belongs to another shard.
 *
 * <p>Threading: any thread.
 */
public final class UnusedAcceptances {

    private final AcceptedFinds accepted;
    private final String test;
    private final Shard shard;
    private final List<Case> possible;
    private final List<Summary.Row> rows;

    /** @param possible a case for each fault at each moment of the test */
    UnusedAcceptances(AcceptedFinds accepted, String test, Shard shard, List<Case> possible, List<Summary.Row> rows) {
        this.accepted = accepted;
        this.test = test;
        this.shard = shard;
        this.possible = possible;
        this.rows = rows;
    }

    /** {@return sentences for the summary of an exploration} */
    public static List<String> remarks(ExplorationSpec spec, Baselines baselines, List<Summary.Row> rows) {
        List<Case> possible = Stream.concat(baselines.moments().stream(), baselines.momentsOfSetUp().stream())
                .flatMap(moment -> moment.faultTypes().stream()
                        .map(fault -> new Case(
                                Case.Position.FIRST, List.of(new ArmedFault.Aim(moment.name(), 1, fault.name())))))
                .toList();
        return new UnusedAcceptances(spec.accepted(), spec.test(), spec.shard(), possible, rows).remarks();
    }

    // Reference formats#accepted-findstxt: The summary of an exploration names each line that you no longer need: its
    // test is gone, it matches no fault that the exploration can try, or the test now passes under all faults that it
    // matches. Such a line does not fail the build.
    List<String> remarks() {
        List<String> remarks = new ArrayList<>();
        for (Line line : accepted.lines()) {
            String place = "Line " + line.number() + " of " + accepted.file() + " (" + line.text() + ")";
            if (accepted.project()
                    .filter(tests -> tests.lacks().test(line.test()))
                    .isPresent()) {
                remarks.add(place + " matches nothing, because the class path has no such test.");
            } else if (accepted.project().isPresent() && line.test().contains("*")) {
                noteForEnd(line, place);
            } else if (namesThisTest(line)) {
                whyUnused(line).ifPresent(reason -> remarks.add(place + reason));
            } else if (accepted.project().isEmpty()) {
                remarks.add(place + " matches nothing here, because it names another test.");
            }
        }
        return remarks;
    }

    /** Nothing shows whether a class exists for a name with a star, so such a line counts even if it names none of the explored tests. */
    private void noteForEnd(Line line, String place) {
        if (line.mayName(test) || line.test().split("#", 2)[0].contains("*")) {
            accepted.project().orElseThrow().shared().note(place, matchesCase(line));
        }
    }

    /** The name of a parameterized test ends with numbers, which a line can lack by mistake. The command of a program can contain a colon. */
    private boolean namesThisTest(Line line) {
        return line.mayName(test)
                || test.startsWith(line.test() + "[")
                || line.text().startsWith(test + ": ")
                || matchesCase(line);
    }

    private Optional<String> whyUnused(Line line) {
        if (!matchesCase(line)) {
            return Optional.of(" matches no fault at any moment that this exploration has seen.");
        }
        List<Summary.Row> own = rowsOf(line);
        boolean haveAllPassed = shard.equals(Shard.WHOLE)
                && !own.isEmpty()
                && own.stream().allMatch(row -> row.result().category() == Result.Category.PASSED);
        return Optional.of(" has accepted no bug, because its cases have passed.")
                .filter(any -> haveAllPassed);
    }

    private boolean matchesCase(Line line) {
        return !rowsOf(line).isEmpty()
                || possible.stream().anyMatch(single -> line.mayAcceptPairThatBeginsWith(test, single));
    }

    private List<Summary.Row> rowsOf(Line line) {
        return rows.stream()
                .filter(row -> line.accepts(test, new Case(Case.Position.OTHER, row.aims())))
                .toList();
    }
}
