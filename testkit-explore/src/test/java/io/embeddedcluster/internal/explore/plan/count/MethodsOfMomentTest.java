package io.embeddedcluster.internal.explore.plan.count;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MethodsOfMomentTest {

    /** Semicolons separate the stacks of a run. Each stack begins with its innermost method. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            take work; book work            | take work; book work            | take book
            eval take; eval book; add       | eval take; eval book; add       | take book add
            save; save retry                | save; save retry                | save retry
            book work                       | book work                       | ''
            take; book                      | take                            | ''
            take; book; recover             | book; take                      | take book
            a; b; c; d; e; f; g             | a; b; c; d; e; f; g             | ''
            """)
    void innermostMethodThatDiffersNamesItsMoment(String first, String second, String methods) {
        assertThat(String.join(" ", of(first).sharedWith(of(second)))).isEqualTo(methods);
    }

    private static MethodsOfMoment of(String stacks) {
        return new MethodsOfMoment(
                Stream.of(stacks.split("; "))
                        .map(stack -> List.of(stack.split(" ")))
                        .toList(),
                Map.of());
    }
}
