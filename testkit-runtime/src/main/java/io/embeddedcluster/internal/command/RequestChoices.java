package io.embeddedcluster.internal.command;

import io.embeddedcluster.fault.Triggered;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Parses words that select the requests for a fault, such as {@code once}, {@code times=3} or {@code topic=orders}.
 *
 * @param byName what each word does with its value
 * @param <S> the requests of one protocol
 */
public record RequestChoices<S extends Triggered<S>>(Map<String, BiFunction<S, String, S>> byName) {

    private static final String ONCE = "once";

    /**
     * Returns the choices of a protocol: how often a fault happens, and what a request is about.
     *
     * @param subjects the names of what requests can be about, such as {@code topic}
     */
    public static <S extends Triggered<S>> RequestChoices<S> withSubjects(
            Map<String, BiFunction<S, String, S>> subjects) {
        // Reference programs#arguments-of-commands: `<choice>`, to limit how often a fault fires | `once`, `times=3` or
        // `probability=0.1`
        Map<String, BiFunction<S, String, S>> all = new TreeMap<>(subjects);
        all.put("times", (requests, count) -> requests.times(Quantities.count("times", count, 1)));
        all.put("probability", (requests, value) -> requests.withProbability(Quantities.number("probability", value)));
        return new RequestChoices<>(all);
    }

    /**
     * Applies the words to the selected requests.
     *
     * @throws IllegalArgumentException if a word is unknown or occurs twice
     */
    public S apply(List<String> words, S requests) {
        S chosen = requests;
        Set<String> names = new HashSet<>();
        for (String word : words) {
            String[] parts = (word.equals(ONCE) ? "times=1" : word).split("=", 2);
            BiFunction<S, String, S> choice = byName.get(parts[0]);
            if (choice == null || parts.length == 1 || parts[1].isEmpty()) {
                throw new IllegalArgumentException("choice: " + word + " (expected: " + ONCE + ", or one of "
                        + String.join("=, ", byName.keySet()) + "= with its value)");
            }
            if (!names.add(parts[0])) {
                throw new IllegalArgumentException(
                        "choice: " + word + " (expected: " + parts[0] + " to be chosen once only)");
            }
            chosen = choice.apply(chosen, parts[1]);
        }
        return chosen;
    }

    /**
     * Returns the kind of request that a word such as {@code queue-declare} names.
     *
     * @throws IllegalArgumentException if there is no such kind
     */
    public static <E extends Enum<E>> E kind(String word, E[] kinds) {
        return constant("request", word, kinds);
    }

    /** As {@link #kind} for another argument of a command, which has this name in the message. */
    public static <E extends Enum<E>> E constant(String name, String word, E[] kinds) {
        List<String> words = Stream.of(kinds)
                .map(kind -> kind.name().toLowerCase(Locale.ROOT).replace('_', '-'))
                .toList();
        int index = words.indexOf(word.toLowerCase(Locale.ROOT).replace('_', '-'));
        if (index < 0) {
            throw new IllegalArgumentException(name + ": " + word + " (expected: one of " + words + ")");
        }
        return kinds[index];
    }
}
