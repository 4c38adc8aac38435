package io.embeddedcluster.benchmark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ExplorationFileTest {

    @Test
    void sparedCasesDoNotCount() {
        assertThat(file("1/1", "PASSED", "SPARED", "NOT_REACHED").completedCaseCount())
                .isEqualTo(2);
    }

    @Test
    void incompleteExplorationHasNoFigure() {
        assertThatIllegalStateException()
                .isThrownBy(file("1/1", "PASSED", "NOT_TRIED")::completedCaseCount)
                .withMessage("1 of 2 cases were not tried");
        assertThatIllegalStateException()
                .isThrownBy(file("1/2", "PASSED")::completedCaseCount)
                .withMessageContaining("1/2");
        assertThatIllegalStateException()
                .isThrownBy(file("1/1")::completedCaseCount)
                .withMessageContaining("no case");
    }

    private static ExplorationFile file(String shard, String... results) {
        return new ExplorationFile(Stream.of(results)
                .map(result -> "{\"result\": \"" + result + "\"}")
                .collect(Collectors.joining(", ", "{\"shard\": \"" + shard + "\", \"cases\": [", "]}")));
    }
}
