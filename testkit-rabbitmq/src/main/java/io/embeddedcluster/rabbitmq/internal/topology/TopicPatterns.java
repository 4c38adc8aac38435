package io.embeddedcluster.rabbitmq.internal.topology;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The binding keys of one topic exchange, as a tree of their words. So a message visits only the patterns that begin like its key.
 * In a pattern, {@code *} stands for one word, and {@code #} for any number of words.
 *
 * @spec https://www.rabbitmq.com/docs/exchanges#topic Topic exchange
 */
final class TopicPatterns {

    private static final String ONE_WORD = "*";
    private static final String ANY_WORDS = "#";

    /** The patterns that begin with the same words. */
    private static final class Branch {

        final Map<String, Branch> byNextWord = new LinkedHashMap<>(2);
        final boolean takesAnyWords;

        /** The pattern that ends here. */
        @Nullable
        String pattern;

        Branch(String word) {
            takesAnyWords = word.equals(ANY_WORDS);
        }
    }

    private final Branch root = new Branch("");

    void add(String pattern) {
        Branch branch = root;
        for (String word : words(pattern)) {
            branch = branch.byNextWord.computeIfAbsent(word, Branch::new);
        }
        branch.pattern = pattern;
    }

    /** Removes a pattern that {@link #add} has got. */
    void remove(String pattern) {
        String[] words = words(pattern);
        List<Branch> path = new ArrayList<>(List.of(root));
        for (String word : words) {
            path.add(Objects.requireNonNull(path.getLast().byNextWord.get(word)));
        }
        path.getLast().pattern = null;
        while (path.size() > 1
                && path.getLast().pattern == null
                && path.getLast().byNextWord.isEmpty()) {
            path.removeLast();
            path.getLast().byNextWord.remove(words[path.size() - 1]);
        }
    }

    /** {@return the patterns that match a routing key} It visits each branch at most once for each word. */
    List<String> matching(String key) {
        Set<Branch> reached = new LinkedHashSet<>();
        reach(root, reached);
        for (String word : words(key)) {
            Set<Branch> next = new LinkedHashSet<>();
            for (Branch branch : reached) {
                reach(branch.takesAnyWords ? branch : null, next);
                reach(branch.byNextWord.get(word), next);
                reach(branch.byNextWord.get(ONE_WORD), next);
            }
            reached = next;
        }
        return reached.stream()
                .map(branch -> branch.pattern)
                .filter(Objects::nonNull)
                .toList();
    }

    /** A {@code #} can stand for no word, so the branches behind it are reached too. */
    private static void reach(@Nullable Branch first, Set<Branch> reached) {
        Branch branch = first;
        while (branch != null && reached.add(branch)) {
            branch = branch.byNextWord.get(ANY_WORDS);
        }
    }

    private static String[] words(String key) {
        return key.isEmpty() ? new String[0] : key.split("\\.", -1);
    }
}
