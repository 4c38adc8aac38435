package io.embeddedcluster.frameworks.http;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.embeddedcluster.internal.explore.setting.ExplorationSpec;
import io.embeddedcluster.internal.explore.summary.Summary;
import io.embeddedcluster.internal.explore.summary.SummaryFile;
import io.embeddedcluster.support.ExplorationFiles;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;

/** Explores some cases of a test class. */
final class Explorations {

    private Explorations() {}

    /** {@return the messages of the failures} */
    static List<String> explore(Class<?> test, String cases, Map<String, String> settings) {
        return EngineTestKit.engine("junit-jupiter")
                .configurationParameter(ExplorationSpec.CASES, cases)
                .configurationParameter("embeddedcluster.explore.workers", "1")
                .configurationParameters(settings)
                .selectors(selectClass(ExplorationFiles.forget(test)))
                .execute()
                .allEvents()
                .failed()
                .map(event -> event.getRequiredPayload(TestExecutionResult.class))
                .map(result -> result.getThrowable().orElseThrow().toString())
                .toList();
    }

    static Summary summaryOf(Class<?> test) throws IOException {
        return SummaryFile.read(ExplorationFiles.of(test).get(0));
    }
}
