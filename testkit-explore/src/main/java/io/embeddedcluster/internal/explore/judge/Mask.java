package io.embeddedcluster.internal.explore.judge;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Hides the words that differ between the runs without faults, such as ids and times. A masked value serves only to compare. */
final class Mask implements UnaryOperator<String> {

    /** A time or a UUID is one word, because the first parts of two such values are equal only for a while. */
    private static final Pattern WORD = Pattern.compile(
            "\\d{4}-\\d\\d-\\d\\d[T ][\\d:.]+|\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}|[\\p{L}\\p{N}]+");

    private final List<Set<String>> wordsOfSamples;

    private Mask(List<Set<String>> wordsOfSamples) {
        this.wordsOfSamples = wordsOfSamples;
    }

    /** {@return a mask that hides each word that one of the samples lacks} If all samples have the same words, it hides nothing. */
    static Mask of(List<? extends Collection<String>> samples) {
        List<Set<String>> words = samples.stream()
                .map(texts -> texts.stream().flatMap(Mask::words).collect(Collectors.toSet()))
                .distinct()
                .toList();
        return new Mask(words.size() <= 1 ? List.of() : words);
    }

    private static Stream<String> words(String text) {
        return WORD.matcher(text).results().map(MatchResult::group);
    }

    /** {@return a text with a star for each hidden word} */
    @Override
    public String apply(String text) {
        return wordsOfSamples.isEmpty()
                ? text
                : WORD.matcher(text).replaceAll(word -> hides(word.group()) ? "*" : word.group());
    }

    Stream<String> hiddenWords(String text) {
        return words(text).filter(this::hides);
    }

    /** {@return whether each run has this value in another form} */
    boolean varies(String text) {
        return hiddenWords(text).findAny().isPresent();
    }

    private boolean hides(String word) {
        return wordsOfSamples.stream().anyMatch(known -> !known.contains(word));
    }
}
