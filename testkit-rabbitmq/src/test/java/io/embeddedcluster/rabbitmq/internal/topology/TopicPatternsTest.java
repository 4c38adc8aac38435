package io.embeddedcluster.rabbitmq.internal.topology;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TopicPatternsTest {

    private static final List<String> WORDS = List.of("a", "b", "*", "#");

    private final Random random = new Random(1);
    private final TopicPatterns patterns = new TopicPatterns();

    private List<String> words() {
        return random.ints(random.nextInt(5), 0, WORDS.size())
                .mapToObj(WORDS::get)
                .toList();
    }

    private static boolean matches(List<String> pattern, List<String> key) {
        if (pattern.isEmpty()) {
            return key.isEmpty();
        }
        List<String> rest = pattern.subList(1, pattern.size());
        if (pattern.getFirst().equals("#")) {
            return IntStream.rangeClosed(0, key.size())
                    .anyMatch(count -> matches(rest, key.subList(count, key.size())));
        }
        return !key.isEmpty()
                && List.of("*", key.getFirst()).contains(pattern.getFirst())
                && matches(rest, key.subList(1, key.size()));
    }

    @Test
    void treeFindsThePatternsThatMatchOneByOne() {
        List<List<String>> bound = new ArrayList<>();
        for (int step = 0; step < 1_000; step++) {
            List<String> pattern = words();
            if (bound.remove(pattern)) {
                patterns.remove(String.join(".", pattern));
            } else {
                bound.add(pattern);
                patterns.add(String.join(".", pattern));
            }
            List<String> key = words();

            assertThat(patterns.matching(String.join(".", key)).stream()
                            .sorted()
                            .toList())
                    .as("step %d, key %s", step, key)
                    .isEqualTo(bound.stream()
                            .filter(each -> matches(each, key))
                            .map(each -> String.join(".", each))
                            .sorted()
                            .toList());
        }
    }

    /** A search that tries each length of each {@code #} would never end. */
    @Test
    void manyHashesAreQuick() {
        patterns.add("#.a.".repeat(60) + "b");

        assertThat(patterns.matching("a.".repeat(120) + "c")).isEmpty();
    }
}
