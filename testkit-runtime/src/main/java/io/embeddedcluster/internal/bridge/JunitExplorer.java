package io.embeddedcluster.internal.bridge;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor.Invocation;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;

/**
 * The part of the {@link Explorer} to which the JUnit extension reports each step of each test. Without the switch and outside of a run, no method
 * has an effect on the test.
 */
public interface JunitExplorer {
    /** The attributes of {@code @ExploreTest}, which explains them. */
    record Attributes(int seconds, long seed, List<String> except, List<String> also) {}

    /** {@return this part of the explorer on the class path} */
    static JunitExplorer get() {
        return Bridge.explorer().junit();
    }

    /** {@return the names of the settings of explorations} */
    Set<String> settings();

    /** Explores a test template. Each run in the test's own JVM is one of the invocations. */
    Stream<TestTemplateInvocationContext> invocations(ExtensionContext template, Attributes attributes);

    /** Any class begins. */
    void classBegins(ExtensionContext context) throws ClassNotFoundException;

    /** The setup of any class or test begins. */
    void setUpBegins(ExtensionContext context);

    /** A test begins. Its {@code @BeforeEach} methods follow. */
    void testBegins(ExtensionContext test);

    /** Executes a run of a chaos test, and leaves none of its data in the databases of containers or in the stores of Kafka Streams. */
    void undoAfter(Runnable run);

    /** The declared cluster of a test runs. */
    void clusterRuns(ExtensionContext test);

    /** A {@code @BeforeEach} method of a test with a declared cluster begins. */
    void beforeEachBegins(ExtensionContext test);

    /** A {@code @BeforeEach} method has failed. */
    void beforeEachFails();

    /** Executes the method of a test with a declared cluster. */
    void proceedDeclared(Invocation<Void> method, ExtensionContext test) throws Throwable;

    /** Executes the method of any test. */
    void proceed(Invocation<Void> method, ExtensionContext test) throws Throwable;

    /** Ends the run of a test, if the test has an open run. Returns the exception with which the run must end. */
    Optional<Throwable> finishRun(ExtensionContext test, Optional<Throwable> failure);

    /** {@return the exception with which a run must end after an {@code @AfterEach} method has failed; empty outside of a run} */
    Optional<Throwable> afterEachFails(ExtensionContext test, Throwable failure);

    /** A test with a declared cluster has ended, and its faults are gone. */
    void declaredTestEnds(ExtensionContext test);

    /** Any test has ended. */
    void testEnds(ExtensionContext test);

    /** A class with a declared cluster has ended, so its explorations can begin. */
    void declaredClassEnds(ExtensionContext context);

    /** Any class has ended. An application closes much faster while its servers still run. */
    void classEnds(ExtensionContext context);
}
