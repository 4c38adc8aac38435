package io.embeddedcluster.internal.junit.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectUniqueId;

import io.embeddedcluster.internal.junit.StoredResource;
import java.lang.reflect.Proxy;
import java.util.List;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.testkit.engine.EngineExecutionResults;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Event;

/** The script {@code .ci/build-tools} shows that the real tools count these tests. */
class FailedTestsTest {
    private static final List<Throwable> FINDS = List.of(new AssertionError("lost"), new AssertionError("doubled"));

    /** @param reporterDepth 0 for the engine, 1 for the outer class, and 2 for the class of the test */
    private static EngineExecutionResults run(DiscoverySelector selector, int reporterDepth) {
        return EngineTestKit.engine("junit-jupiter")
                .selectors(selector)
                .configurationParameter("depth", Integer.toString(reporterDepth))
                .execute();
    }

    private static List<TestDescriptor> failedTests(EngineExecutionResults results) {
        return results.testEvents().failed().map(Event::getTestDescriptor).toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void eachFailureIsATestWithItsOwnNameInTheClassOfTheExploredTest(int reporterDepth) {
        EngineExecutionResults results = run(selectClass(ShopTestCase.class), reporterDepth);

        String className = ShopTestCase.Winter.class.getName();
        assertThat(failedTests(results))
                .allSatisfy(test -> assertThat(test.getParent().flatMap(TestDescriptor::getSource))
                        .contains(ClassSource.from(className)))
                .allSatisfy(test -> assertThat(test.getParent().map(TestDescriptor::getDisplayName))
                        .contains("Winter"))
                .map(test -> test.getSource().orElseThrow())
                .containsExactly(
                        MethodSource.from(className, "ships[exploration]"),
                        MethodSource.from(className, "ships[exploration 2]"));
        assertThat(results.allEvents()
                        .failed()
                        .map(event -> event.getRequiredPayload(TestExecutionResult.class)
                                .getThrowable()
                                .orElseThrow()))
                .containsExactlyElementsOf(FINDS);
        assertThat(results.allEvents().finished().count())
                .isEqualTo(results.allEvents().started().count());
    }

    @Test
    void retryByIdRunsNoTestThatCouldPass() {
        TestDescriptor failed =
                failedTests(run(selectClass(ShopTestCase.class), 0)).get(0);

        EngineExecutionResults retried = run(selectUniqueId(failed.getUniqueId()), 0);

        assertThat(retried.testEvents().count()).isZero();
        assertThat(retried.allEvents().failed().count()).isZero();
    }

    @Test
    void idOfAFailureLeadsToItsExploredTest() {
        EngineExecutionResults results = run(selectClass(ShopTestCase.class), 0);
        String explored = results.testEvents()
                .succeeded()
                .list()
                .get(0)
                .getTestDescriptor()
                .getUniqueId()
                .toString();

        assertThat(failedTests(results))
                .map(test -> FailedTests.originOf(test.getUniqueId().toString()))
                .containsExactly(explored, explored);
        assertThat(FailedTests.originOf(explored)).isEqualTo(explored);
    }

    @Test
    void callerGetsOneFailureToThrowIfJupiterHidesItsFields() {
        ExtensionContext closed = (ExtensionContext) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ExtensionContext.class},
                (proxy, method, arguments) -> null);

        assertThat(FailedTests.report(FINDS, closed, "ships", closed)).isFalse();
        assertThat(FailedTests.together(FINDS)).hasMessage("lost\ndoubled");
    }

    static class ShopTestCase {
        @RegisterExtension
        static final AfterEachCallback EXPLORATION = test -> {
            ExtensionContext ofClass = test.getParent().orElseThrow();
            ExtensionContext reporter = List.of(
                            test.getRoot(), ofClass.getParent().orElseThrow(), ofClass)
                    .get(test.getConfigurationParameter("depth", Integer::valueOf)
                            .orElseThrow());
            reporter.getStore(Namespace.GLOBAL)
                    .put("report", new StoredResource(() -> FailedTests.report(FINDS, test, "ships", reporter)));
        };

        @Nested
        class Winter {
            @Test
            void ships() {}
        }
    }
}
