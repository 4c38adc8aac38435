package io.embeddedcluster.internal.explore.judge;

import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares texts by their words, because an application gives the contents of a message another form in a row, a key or an assertion. */
public final class Words {

    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}]+([-_.][\\p{L}\\p{N}]+)*");

    private static final Pattern PLAIN_WORD = Pattern.compile("[a-z]+[ :]");

    private Words() {}

    /** {@return the words in lower case, in their order} A name such as {@code order-1} is one word. */
    public static Set<String> of(String text) {
        return WORD.matcher(text)
                .results()
                .map(word -> word.group().toLowerCase(Locale.ROOT))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** {@return a text as the beginning of a sentence} A first word with a digit or a sign is a name, and keeps its case. */
    public static String capitalized(String text) {
        return PLAIN_WORD.matcher(text).lookingAt() ? Character.toUpperCase(text.charAt(0)) + text.substring(1) : text;
    }

    /** {@return the words that both texts have} */
    public static Set<String> common(String text, String other) {
        Set<String> words = of(text);
        words.retainAll(of(other));
        return words;
    }

    /** {@return the words of a text that another text lacks} */
    static Set<String> without(String text, String other) {
        Set<String> words = of(text);
        words.removeAll(of(other));
        return words;
    }

    /** {@return the first candidate that has the most words in common with a text} */
    static Optional<String> nearest(String text, Stream<String> candidates) {
        return candidates.min(
                Comparator.comparingInt(other -> -common(text, other).size()));
    }
}
