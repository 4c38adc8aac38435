package io.embeddedcluster.examples.pitfalls;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.testkit.engine.EngineTestKit;

/** Runs the tests of all mistakes unchanged, but with a history. The first three lines of each failure must be those of the page. */
class MistakesWithHistoryTest {

    private static final int FIRST_LINES = 3;

    static Set<Map.Entry<String, String>> causes() throws IOException {
        return MistakesPage.causes().entrySet();
    }

    @ParameterizedTest
    @MethodSource("causes")
    void theFirstLinesNameTheCause(Map.Entry<String, String> cause) throws ClassNotFoundException {
        Class<?> test = Class.forName(getClass().getPackageName() + "." + cause.getKey());
        Method mistake = Stream.of(test.getDeclaredMethods())
                .filter(method -> method.isAnnotationPresent(FailsAsDocumented.class))
                .findFirst()
                .orElseThrow();

        List<Throwable> failures = EngineTestKit.engine("junit-jupiter")
                .configurationParameter(MistakesPage.HISTORY, "true")
                .configurationParameter("embeddedcluster.engine", "embedded")
                .selectors(DiscoverySelectors.selectMethod(test, mistake))
                .execute()
                .testEvents()
                .failed()
                .map(event -> event.getRequiredPayload(TestExecutionResult.class)
                        .getThrowable()
                        .orElseThrow())
                .toList();

        assertThat(failures).hasSize(1);
        assertThat(String.valueOf(failures.get(0).getMessage())
                        .lines()
                        .limit(FIRST_LINES)
                        .collect(Collectors.joining("\n")))
                .containsSubsequence(MistakesPage.parts(cause.getValue()));
    }
}
