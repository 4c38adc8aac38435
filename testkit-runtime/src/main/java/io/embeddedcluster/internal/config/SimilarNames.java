package io.embeddedcluster.internal.config;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Suggests names for an unknown name. */
public final class SimilarNames {

    private static final int MOST = 3;
    private static final int MOST_WRONG_LETTERS = 2;

    private SimilarNames() {}

    /** {@return the most similar names, joined by commas, the most similar first} */
    public static String of(String name, Collection<String> known) {
        return sorted(name, known).stream().limit(MOST).collect(Collectors.joining(", "));
    }

    /** {@return all known names, the most similar first} */
    public static List<String> sorted(String name, Collection<String> known) {
        return known.stream()
                .sorted(Comparator.comparingInt(other -> distance(lower(name), lower(other))))
                .toList();
    }

    /** {@return whether a name can be a known name with a typing error} */
    public static boolean isClose(String name, Collection<String> known) {
        return known.stream()
                .anyMatch(other -> Math.abs(name.length() - other.length()) <= MOST_WRONG_LETTERS
                        && distance(lower(name), lower(other)) <= MOST_WRONG_LETTERS);
    }

    private static String lower(String name) {
        return name.toLowerCase(Locale.ROOT);
    }

    /** {@return the Levenshtein distance: how many letters must be added, removed or changed to turn one name into the other} */
    private static int distance(String one, String other) {
        // The distance between the first i letters of one name and each beginning of the other.
        int[] distances = IntStream.rangeClosed(0, other.length()).toArray();
        for (int i = 1; i <= one.length(); i++) {
            int diagonal = distances[0];
            distances[0] = i;
            for (int j = 1; j <= other.length(); j++) {
                int changed = diagonal + (one.charAt(i - 1) == other.charAt(j - 1) ? 0 : 1);
                diagonal = distances[j];
                distances[j] = Math.min(changed, 1 + Math.min(distances[j], distances[j - 1]));
            }
        }
        return distances[other.length()];
    }
}
