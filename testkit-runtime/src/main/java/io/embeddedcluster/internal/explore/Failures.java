package io.embeddedcluster.internal.explore;

import io.embeddedcluster.internal.explore.judge.Result;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The results that fail a build. */
public record Failures(Set<String> names) {
    /** The results that fail a build if the user chooses none. */
    public static final Failures DEFAULT = parse("violation,deadline");

    /**
     * Reads a text such as {@code violation,note}, or {@code none}.
     *
     * @throws IllegalArgumentException if it has another word
     */
    public static Failures parse(String text) {
        Set<String> names = Stream.of(text.split(",", -1)).map(String::strip).collect(Collectors.toSet());
        if (!names.equals(Set.of("none"))
                && !Set.of("violation", "deadline", "note", "unknown").containsAll(names)) {
            throw new IllegalArgumentException("fail: " + text
                    + " (expected: some of violation, deadline, note and unknown, with commas between them; or none)");
        }
        return new Failures(names);
    }

    boolean has(Result result) {
        return names.contains(result.category().name().toLowerCase(Locale.ROOT));
    }

    boolean hasNotes() {
        return names.contains("note");
    }
}
