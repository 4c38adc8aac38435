package io.embeddedcluster.internal.explore.setting;

import io.embeddedcluster.internal.explore.judge.Result;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The results that fail a build. */
public record Failures(Set<String> names) {
    private static final String UNEXPLORED = "unexplored";

    /** The results that fail a build if the user chooses none. */
    public static final Failures DEFAULT = parse("violation,deadline");

    /**
     * Reads a text such as {@code violation,note}, or {@code none}. The word {@code unexplored} alone adds to the default, so that finds still fail.
     *
     * @throws IllegalArgumentException if it has another word
     */
    public static Failures parse(String text) {
        Set<String> names = Stream.of(text.split(",", -1)).map(String::strip).collect(Collectors.toSet());
        if (!names.equals(Set.of("none"))
                && !Set.of("violation", "deadline", "note", "unknown", UNEXPLORED)
                        .containsAll(names)) {
            throw new IllegalArgumentException(
                    "fail: " + text
                            + " (expected: some of violation, deadline, note, unknown and unexplored, with commas between them; or none)");
        }
        return new Failures(names.equals(Set.of(UNEXPLORED)) ? Set.of("violation", "deadline", UNEXPLORED) : names);
    }

    /** {@return whether this result fails a build} */
    public boolean has(Result result) {
        return names.contains(result.category().name().toLowerCase(Locale.ROOT));
    }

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
