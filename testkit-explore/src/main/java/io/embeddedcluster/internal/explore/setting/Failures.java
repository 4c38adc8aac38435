package io.embeddedcluster.internal.explore.setting;

import io.embeddedcluster.internal.explore.judge.Result;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The results that fail a build. */
public record Failures(Set<String> names) {
    private static final String UNEXPLORED = "unexplored";
    private static final Set<String> BUGS = Set.of("violation", "deadline");
    private static final Set<String> WEAKER = Set.of("note", "unknown", UNEXPLORED);

    /** The results that fail a build if the user chooses none. */
    public static final Failures DEFAULT = new Failures(BUGS);

    // Reference settings#what-fails-the-build: `violation,deadline` | all bugs; this is the default. `deadline` means
    // the bugs in which a wait of the test timed out, and `violation` means all other bugs
    // Reference settings#what-fails-the-build: `unexplored` | all bugs, and also each test whose exploration has no run
    // with [a clear result](../explore-results.md#not-judged). This includes a test that makes no request that a fault
    // could hit
    // Reference settings#what-fails-the-build: `note` | all bugs, and also each run in which the test has passed, but
    // [the data differs](../explore-results.md#read-the-summary) from the runs without faults
    // Reference settings#what-fails-the-build: `unknown` | all bugs, and also each run that [neither proves nor
    // excludes a bug](../explore-results.md#not-judged)
    // Reference settings#what-fails-the-build: `none` | none of the bugs. The summary still lists the bugs, and the
    // tests that cannot be explored
    /**
     * Reads a text such as {@code violation,note}, or {@code none}. A text that names only weaker results than bugs adds to the default, so that bugs still fail.
     *
     * @throws IllegalArgumentException if it has another word
     */
    public static Failures parse(String text) {
        Set<String> names =
                Stream.of(text.split(",", -1)).map(String::strip).collect(Collectors.toCollection(HashSet::new));
        if (!names.equals(Set.of("none"))
                && !names.stream().allMatch(name -> BUGS.contains(name) || WEAKER.contains(name))) {
            throw new IllegalArgumentException(
                    "fail: " + text
                            + " (expected: some of violation, deadline, note, unknown and unexplored, with commas between them; or none)");
        }
        if (WEAKER.containsAll(names)) {
            names.addAll(BUGS);
        }
        return new Failures(Set.copyOf(names));
    }

    // Reference settings#what-fails-the-build: You can combine values with commas, as in `note,unknown`. `deadline`
    // stands for the bugs in which a wait of the test timed out, and `violation` for all other bugs. If you name only
    // one of these two, the other kind does not fail the build.
    // Reference settings#what-fails-the-build: A [flaky test](exploration.md#a-test-that-fails-without-a-fault) counts
    // as a bug of the kind `violation`, so by default it fails the build.
    /** {@return whether this result fails a build} */
    public boolean has(Result result) {
        return names.contains(result.category().name().toLowerCase(Locale.ROOT));
    }

    // Reference settings#what-fails-the-build: Unless the value is `none`, the build also fails in two further
    // situations: no run of any test [proves or excludes a bug](../explore-results.md#not-judged), or a test [needs a
    // change before it can be explored](#tests-that-are-not-explored).
    /** {@return false if the user wants only reports} */
    public boolean hasAny() {
        return !names.contains("none");
    }

    /** {@return whether a note fails a build} */
    public boolean hasNotes() {
        return names.contains("note");
    }

    /** {@return whether a test without any judged case fails a build} */
    public boolean hasUnexplored() {
        return names.contains(UNEXPLORED);
    }
}
