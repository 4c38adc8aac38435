package io.embeddedcluster.internal.junit.retry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

class RetryListenerTest {

    @Test
    void secondExecutionByALauncherInATestIsNoRetry() {
        assertThat(failureCount(true)).isOne();
        assertThat(failureCount(false)).isZero();
    }

    private static long failureCount(boolean hasBug) {
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selectClass(ExploredTestCase.class))
                                .configurationParameter("bug", Boolean.toString(hasBug))
                                .build(),
                        listener);
        return listener.getSummary().getTotalFailureCount();
    }

    static class ExploredTestCase {
        @RegisterExtension
        static final AfterAllCallback EXPLORATION = context -> {
            Retries.repeatFailure(context);
            if (context.getConfigurationParameter("bug", Boolean::valueOf).orElseThrow()) {
                Retries.keepFailure(context, "a find");
                throw new AssertionError("a find");
            }
        };

        @Test
        void passes() {}
    }

    @Test
    void retryOfGradleGetsTheNotesOfAllEarlierJvms(@TempDir Path folder) {
        new GradleNotes(folder).write(Map.of("[class:A]/[method:a(int, int)]", "größe: 1 = 2"));
        new GradleNotes(folder).write(Map.of("[class:B]", "7"));

        assertThat(new GradleNotes(folder).read())
                .isEqualTo(Map.of("[class:A]/[method:a(int, int)]", "größe: 1 = 2", "[class:B]", "7"));
    }

    @Test
    void attemptWithoutNotesLeavesNoFileInTheResultsOfGradle(@TempDir Path folder) {
        new GradleNotes(folder).write(Map.of());

        assertThat(folder).isEmptyDirectory();
    }
}
