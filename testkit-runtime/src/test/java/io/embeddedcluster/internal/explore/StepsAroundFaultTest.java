package io.embeddedcluster.internal.explore;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.moment.StepLog.Step;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StepsAroundFaultTest {

    private static String story(int faultIndex, String... names) {
        Map<String, RequestRole> roles = Map.of("FETCH", RequestRole.RECEIVES, "COMMIT", RequestRole.CONFIRMS);
        List<Step> steps = IntStream.range(0, names.length)
                .mapToObj(index -> new Step(
                        names[index],
                        names[index],
                        roles.getOrDefault(names[index], RequestRole.WRITES),
                        Optional.empty(),
                        index))
                .toList();
        return StepsAroundFault.story("shop", steps, faultIndex).orElseThrow();
    }

    @Test
    void earlyCommitIsNamedBehindAnyNumberOfWrites() {
        assertThat(story(6, "FETCH", "COMMIT", "A", "B", "C", "D", "D"))
                .isEqualTo(
                        "Steps of shop before the fault: COMMIT, then B, then C, then D. After it: no write, delivery or effect was seen");
    }

    @Test
    void inputThatNeverComesAgainIsNamed() {
        assertThat(story(0, "FETCH", "COMMIT")).endsWith("After it: COMMIT; no further message went to shop");
        assertThat(story(0, "FETCH", "A", "B", "C", "FETCH")).endsWith("After it: A, then B, then C");
    }
}
