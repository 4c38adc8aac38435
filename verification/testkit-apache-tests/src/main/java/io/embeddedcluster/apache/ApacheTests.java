package io.embeddedcluster.apache;

import static org.junit.platform.engine.discovery.ClassNameFilter.includeClassNamePatterns;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClasspathRoots;
import static org.junit.platform.launcher.EngineFilter.includeEngines;

import io.embeddedcluster.apache.Outcome.Kind;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.ClientsTestUtils;
import org.apache.kafka.common.utils.AppInfoParser;
import org.apache.kafka.streams.integration.utils.IntegrationTestUtils;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * Runs the integration tests that Apache Kafka publishes, two classes at a time.
 * Fails if a test fails without a reason in {@code reasons.txt}, or if a test passes that should fail.
 */
public final class ApacheTests {

    private static final Duration LIMIT = Duration.ofHours(1);

    private ApacheTests() {}

    /** Takes parts of the names of test classes. Without them, all classes run, and the results go into the page in {@code docs}. */
    public static void main(String[] args) throws Exception {
        Results results = new Results();
        Thread run = new Thread(() -> LauncherFactory.create().execute(request(args), results), "tests");
        run.start();
        run.join(LIMIT.toMillis());
        List<Outcome> outcomes = results.outcomes();
        List<String> defects = new ArrayList<>();
        if (run.isAlive()) {
            defects.add("the tests still run after " + LIMIT);
        }
        outcomes.forEach(outcome -> {
            if (outcome.is(Kind.FAILED) && outcome.reason().isEmpty()) {
                defects.add("failed without a reason in reasons.txt: " + outcome.test());
            } else if (outcome.is(Kind.PASSED)
                    && KnownReason.of(outcome.test(), false).isPresent()) {
                defects.add("passed, although reasons.txt expects a failure: " + outcome.test());
            }
        });
        if (args.length == 0) {
            KnownReason.ALL.stream()
                    .filter(reason -> outcomes.stream().noneMatch(outcome -> reason.isAbout(outcome.test())))
                    .forEach(reason -> defects.add("reasons.txt names tests that do not exist: " + reason.tests()));
            ResultsPage.write(Path.of("docs", "apache-tests.md"), AppInfoParser.getVersion(), outcomes);
        } else {
            System.out.println(ResultsPage.results(AppInfoParser.getVersion(), outcomes));
        }
        defects.forEach(System.out::println);
        System.exit(outcomes.isEmpty() || !defects.isEmpty() ? 1 : 0); // some tests leave threads behind
    }

    private static LauncherDiscoveryRequest request(String... classes) {
        return LauncherDiscoveryRequestBuilder.request()
                .selectors(
                        selectClasspathRoots(Set.of(jarOf(IntegrationTestUtils.class), jarOf(ClientsTestUtils.class))))
                .filters(
                        includeEngines("junit-jupiter"),
                        includeClassNamePatterns(".*(" + String.join("|", classes) + ").*"))
                .configurationParameters(Map.of(
                        "junit.jupiter.extensions.autodetection.enabled", "true",
                        "junit.jupiter.execution.parallel.enabled", "true",
                        "junit.jupiter.execution.parallel.mode.classes.default", "concurrent",
                        "junit.jupiter.execution.parallel.config.strategy", "fixed",
                        "junit.jupiter.execution.parallel.config.fixed.parallelism", "2",
                        "junit.jupiter.execution.parallel.config.fixed.max-pool-size", "2"))
                .build();
    }

    private static Path jarOf(Class<?> type) {
        try {
            return Path.of(
                    type.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }
}
