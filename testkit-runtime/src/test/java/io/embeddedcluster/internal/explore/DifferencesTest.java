package io.embeddedcluster.internal.explore;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.catalog.MessageCounts;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A cause prints no number that would be false. */
class DifferencesTest {

    private static List<String> numbers(Work usual, Work failed, Map<String, String> findings) {
        Baseline run = new Baseline(
                null, null, null, null, Map.of(), usual, 0, usual, null, null, null, null, "", List.of(), "", "", 0);
        return new Differences(new Baselines(run, run), failed, new Traces(findings, Map.of(), List.of(), 0))
                .otherNumbers(List.of());
    }

    private static Work stored(int count) {
        return new Work(Map.of(), Map.of("topic orders", new MessageCounts(count, 0)));
    }

    @Test
    void topicThatHasLostMessagesHasStillGotThem() {
        assertThat(numbers(stored(10), stored(4), Map.of()))
                .containsExactly("topic orders got only 4 messages instead of 10");
        assertThat(numbers(stored(10), stored(4), Map.of("lost-write orders-#", "")))
                .isEmpty();
    }
}
