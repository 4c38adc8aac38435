package io.embeddedcluster.support;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.util.Map;
import java.util.stream.Collectors;
import org.junit.platform.engine.reporting.ReportEntry;
import org.junit.platform.testkit.engine.EngineTestKit;

/** Runs the explorations of a class for their summaries. */
public final class Summaries {

    private Summaries() {}

    /**
     * Returns the summaries, one after another.
     *
     * @param settings their keys without {@code embeddedcluster.explore.}
     */
    public static String of(Class<?> testCase, Map<String, String> settings) {
        EngineTestKit.Builder engine = EngineTestKit.engine("junit-jupiter");
        settings.forEach((key, value) -> engine.configurationParameter("embeddedcluster.explore." + key, value));
        return of(testCase, engine);
    }

    /** {@return the summaries of the cases whose names match a regular expression, also beyond the plan} They have the whole report of each find. */
    public static String ofCases(Class<?> testCase, String names) {
        return of(
                testCase,
                EngineTestKit.engine("junit-jupiter")
                        .configurationParameter("embeddedcluster.explore.fail", "none")
                        .configurationParameter("io.embeddedcluster.internal.explore.cases", names)
                        .configurationParameter("io.embeddedcluster.internal.explore.further", "true"));
    }

    private static String of(Class<?> testCase, EngineTestKit.Builder engine) {
        return engine
                .selectors(selectClass(ExplorationFiles.forget(testCase)))
                .execute()
                .allEvents()
                .reportingEntryPublished()
                .stream()
                .map(event -> event.getRequiredPayload(ReportEntry.class)
                        .getKeyValuePairs()
                        .getOrDefault("exploration", ""))
                .collect(Collectors.joining());
    }
}
