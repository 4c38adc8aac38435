package io.embeddedcluster.internal.explore.judge;

import io.embeddedcluster.internal.history.RecordText;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Hides the words that differ between the runs without faults, such as ids and times. */
final class Mask {

    private static final Pattern WORD = Pattern.compile("\\d{4}-\\d\\d-\\d\\d[T ][\\d:.]+|[\\p{L}\\p{N}]+");

    private Mask() {}

    /** {@return a function that writes a star for each word that one of the samples lacks} If all samples have the same words, it hides nothing. */
    static UnaryOperator<String> of(List<? extends Collection<String>> samples) {
        List<Set<String>> words = samples.stream()
                .map(texts -> texts.stream()
                        .flatMap(text -> WORD.matcher(text).results())
                        .map(MatchResult::group)
                        .collect(Collectors.toSet()))
                .distinct()
                .toList();
        return words.size() <= 1
                ? UnaryOperator.identity()
                : text -> WORD.matcher(text)
                        .replaceAll(word ->
                                words.stream().allMatch(known -> known.contains(word.group())) ? word.group() : "*");
    }

    /** {@return a masked text for a reader, with one star for each hidden id} */
    static String readable(String masked) {
        return masked.replaceAll("\\*(-\\*)+", "*");
    }

    /**
     * Returns an unusual value for a reader. A mask hides each new word, also the word that is wrong. So this text keeps only the masked cells that the
     * usual value has too.
     */
    static String besideUsual(String value, String masked, String usual) {
        List<String> cells = RecordText.fields(value);
        List<String> maskedCells = RecordText.fields(masked);
        List<String> usualCells = RecordText.fields(usual);
        return cells.size() != usualCells.size() || cells.size() != maskedCells.size()
                ? value
                : RecordText.joined(IntStream.range(0, cells.size())
                        .mapToObj(index -> maskedCells.get(index).equals(usualCells.get(index))
                                ? readable(usualCells.get(index))
                                : cells.get(index)));
    }
}
