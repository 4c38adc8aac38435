package io.embeddedcluster.internal.explore.junit;

import io.embeddedcluster.internal.explore.plan.Timing;
import io.embeddedcluster.internal.junit.TestAnnotations;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.platform.commons.support.ReflectionSupport;
import org.junit.platform.engine.ConfigurationParameters;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.LauncherDiscoveryListener;
import org.junit.platform.launcher.LauncherSessionListener;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Executes one test again, with a launcher of its own. The build and the IDE do not see this execution. Only this class needs JUnit's launcher. */
final class SecondJunit implements TestExecutionListener {

    private static final String JUPITER = "junit-jupiter";

    /** A {@code @Timeout} would count the time for which a worker holds the test. */
    private static final Map<String, String> WITHOUT_TIMEOUTS =
            Map.of("junit.jupiter.execution.timeout.mode", "disabled");

    // Reference settings#explorations-in-a-build: With Surefire 2, the runs of an exploration get JUnit's configuration
    // parameters only from system properties and from `junit-platform.properties`.
    /** Surefire 2 and Gradle 6 bring a launcher that is older than 1.8, and that cannot inherit parameters. It reads the properties and the file itself. */
    private static final boolean IS_RECENT = ReflectionSupport.tryToLoadClass(
                    "org.junit.platform.launcher.LauncherSession")
            .toOptional()
            .isPresent();

    /** JUnit reads {@code junit-platform.properties} for each new launcher, and warns if several jars have this file, as those of Kafka do. */
    private static final Launcher LAUNCHER =
            LauncherFactory.create(withoutListeners().build());

    private Optional<Throwable> firstFailure = Optional.empty();

    private SecondJunit() {}

    /**
     * Returns the first failure of the test or of its classes.
     *
     * @param parameters replace configuration parameters of the test
     * @param inherited returns a configuration parameter of the test
     */
    static Optional<Throwable> execute(
            String testId, Map<String, String> parameters, Function<String, Optional<String>> inherited) {
        // In a suite, the id begins with the engine of the suite.
        String id = testId.substring(testId.lastIndexOf("[engine:" + JUPITER + "]"));
        SecondJunit listener = new SecondJunit();
        Launcher launcher = QuarkusTests.have(id) ? launcherOfQuarkus() : LAUNCHER;
        LauncherDiscoveryRequestBuilder request = LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectUniqueId(id))
                .filters(EngineFilter.includeEngines(JUPITER))
                .configurationParameters(parameters)
                .configurationParameter(TestAnnotations.PARALLEL, "false")
                .configurationParameters(Timing.ofThisJvm().affordsRest() ? WITHOUT_TIMEOUTS : Map.of());
        if (IS_RECENT) {
            request.enableImplicitConfigurationParameters(false)
                    .parentConfigurationParameters(new Inherited(inherited));
        }
        launcher.execute(request.build(), listener);
        return listener.firstFailure;
    }

    private static LauncherConfig.Builder withoutListeners() {
        LauncherConfig.Builder config = LauncherConfig.builder().enableTestExecutionListenerAutoRegistration(false);
        return !IS_RECENT
                ? config
                : config.enableLauncherSessionListenerAutoRegistration(false)
                        .enableLauncherDiscoveryListenerAutoRegistration(false)
                        .enablePostDiscoveryFilterAutoRegistration(false);
    }

    private static Launcher launcherOfQuarkus() {
        LauncherConfig.Builder config = withoutListeners();
        ofQuarkus(LauncherSessionListener.class).forEach(config::addLauncherSessionListeners);
        ofQuarkus(LauncherDiscoveryListener.class).forEach(config::addLauncherDiscoveryListeners);
        ofQuarkus(TestExecutionListener.class).forEach(config::addTestExecutionListeners);
        // observed: at the end of a session, Quarkus 3.33 forgets the class loader of its closed application.
        LauncherFactory.openSession(config.build()).close();
        return LauncherFactory.create(config.build());
    }

    private static <T> Stream<T> ofQuarkus(Class<T> service) {
        return ServiceLoader.load(service, SecondJunit.class.getClassLoader()).stream()
                .filter(provider -> provider.type().getName().startsWith(QuarkusTests.PACKAGE))
                .map(ServiceLoader.Provider::get);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        firstFailure = firstFailure.or(
                () -> result.getThrowable().filter(any -> result.getStatus() == TestExecutionResult.Status.FAILED));
    }

    /** The configuration parameters of the first JUnit, which does not list their names. */
    private record Inherited(Function<String, Optional<String>> values) implements ConfigurationParameters {

        @Override
        public Optional<String> get(String key) {
            return values.apply(key);
        }

        @Override
        public Optional<Boolean> getBoolean(String key) {
            return get(key).map(Boolean::valueOf);
        }

        @Override
        @SuppressWarnings("deprecation") // JUnit 5 demands the method
        public int size() {
            return 0;
        }

        @Override
        public Set<String> keySet() {
            return Set.of();
        }
    }
}
