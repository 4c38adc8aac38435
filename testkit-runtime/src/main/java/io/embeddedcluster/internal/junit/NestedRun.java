package io.embeddedcluster.internal.junit;

import io.embeddedcluster.internal.explore.PlanException;
import io.embeddedcluster.internal.explore.Run;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor.Invocation;
import org.junit.platform.commons.support.ReflectionSupport;
import org.opentest4j.TestAbortedException;

/** One run of an exploration, for which a second JUnit executes one ordinary test with all the setup of its class. Threading: any thread. */
final class NestedRun {

    /** The configuration parameter with which the extensions of the second JUnit find their run. */
    private static final String KEY = NestedRun.class.getName();

    private static final Map<String, NestedRun> RUNNING = new ConcurrentHashMap<>();
    private static final AtomicLong NUMBERS = new AtomicLong();

    private final Run run;
    private final AtomicBoolean isIntercepted = new AtomicBoolean();
    private volatile Optional<Throwable> ofRun = Optional.empty();
    private Optional<Throwable> ofJunit = Optional.empty();

    private NestedRun(Run run) {
        this.run = run;
    }

    /**
     * Executes the test, and returns when its clusters are closed.
     *
     * @throws ExtensionConfigurationException if the class path lacks JUnit's launcher
     */
    static NestedRun execute(Run run, ExtensionContext test, long seed) {
        if (ReflectionSupport.tryToLoadClass("org.junit.platform.launcher.Launcher")
                .toOptional()
                .isEmpty()) {
            throw new ExtensionConfigurationException(ConfigurationParameters.EXPLORE
                    + " cannot run a test again (expected: junit-platform-launcher on the class path of the tests)");
        }
        NestedRun nested = new NestedRun(run);
        String number = Long.toString(NUMBERS.incrementAndGet());
        Map<String, String> parameters =
                new HashMap<>(Map.of(KEY, number, "junit.jupiter.execution.parallel.enabled", "false"));
        if (seed != 0) {
            parameters.put(ConfigurationParameters.WORLD_SEED, Long.toString(seed));
        }
        RUNNING.put(number, nested);
        try {
            nested.ofJunit = SecondJunit.execute(test, parameters);
        } finally {
            RUNNING.remove(number);
        }
        return nested;
    }

    /** {@return the run to which a test or class belongs} */
    static Optional<NestedRun> of(ExtensionContext context) {
        return context.getConfigurationParameter(KEY).map(RUNNING::get);
    }

    /** Executes the test method. The extension of each system calls this method, and the first call starts the run. */
    void intercept(Invocation<Void> test, ExtensionContext context) throws Throwable {
        if (isIntercepted.getAndSet(true)) {
            test.proceed();
            return;
        }
        try {
            new JunitTrial(test, context).execute(run);
        } catch (Throwable failure) {
            ofRun = Optional.of(failure);
            throw failure;
        }
    }

    /** {@return the exception with which this run must end after an {@code @AfterEach} method has failed} */
    Throwable afterFailedCleanup(Throwable failure) {
        return JunitTrial.afterFailedCleanup(run, failure);
    }

    /** {@return the report of the bug that this run has confirmed} */
    Optional<AssertionError> find() {
        return ofRun.filter(failure -> run.hasFaults() && !(failure instanceof TestAbortedException))
                .map(failure -> failure instanceof AssertionError report ? report : new AssertionError(failure));
    }

    /** {@return why this run without faults has ended the exploration} */
    String obstacle() {
        Optional<Throwable> failure = ofRun.or(() -> ofJunit);
        if (failure.isPresent() && failure.get() instanceof PlanException) {
            return String.valueOf(failure.get().getMessage());
        }
        return "the test cannot be repeated from a known state: alone and with new clusters, it "
                + failure.map(known -> "ends with "
                                + known.toString()
                                        .strip()
                                        .lines()
                                        .limit(3)
                                        .map(String::strip)
                                        .collect(Collectors.joining(" ")))
                        .orElse("does not run")
                + " (expected: a test that needs no earlier test, and resets its other state in a @BeforeEach method)";
    }
}
