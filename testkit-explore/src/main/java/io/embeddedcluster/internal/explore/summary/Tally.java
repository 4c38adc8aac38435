package io.embeddedcluster.internal.explore.summary;

import io.embeddedcluster.internal.explore.judge.Result;
import java.util.List;
import java.util.stream.Stream;

/** The numbers with which progress lines, summaries and pages state a result. */
public record Tally(long bugCount, long undecidedCount) {

    /** {@return the numbers of some cases} */
    public static Tally of(Stream<Result> results) {
        List<Result> all = results.toList();
        return new Tally(
                all.stream().filter(Result::isFind).count(),
                all.stream().filter(Result::isUndecided).count());
    }

    /** {@return the numbers of some explorations} */
    public static Tally of(List<Summary> summaries) {
        List<Tally> all = summaries.stream().map(Summary::tally).toList();
        return new Tally(
                all.stream().mapToLong(Tally::bugCount).sum(),
                all.stream().mapToLong(Tally::undecidedCount).sum());
    }

    /** {@return words such as {@code 1 bug and 2 undecided cases}} An undecided case can be a bug, so it excludes the words {@code no bug}. */
    public String words() {
        String bugs = Summary.number(bugCount, "bug");
        if (undecidedCount == 0) {
            return bugCount == 0 ? "no bug" : bugs;
        }
        return (bugCount == 0 ? "" : bugs + " and ") + Summary.number(undecidedCount, "undecided case");
    }
}
