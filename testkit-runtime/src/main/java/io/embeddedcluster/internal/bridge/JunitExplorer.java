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

    // Reference exploration#the-setup-of-an-explored-test: An exploration runs your test in extra JVMs, the
    // [workers](#slower-modes). A worker gets the class path, JVM options, system properties, environment, working
    // folder and Java agents of the JVM of your test. It does not get the debugger, JMX port or recording of that JVM,
    // and it runs none of JUnit's listeners. It also has its own static fields.
    /** {@return this part of the explorer on the class path} */
    static JunitExplorer get() {
        return Bridge.explorer().junit();
    }

    /** {@return the names of the settings of explorations} */
    Set<String> settings();

    // Reference exploration#the-setup-of-an-explored-test: An `@ExploreTest` runs in extra JVMs. Each JVM usually calls
    // your `@BeforeAll` method only once, for all its runs. It calls `@BeforeAll` before each run if the class has
    // `Lifecycle.PER_CLASS`. It also does so if the testkit [injects the cluster](../junit.md#parameters-and-fields)
    // into a static field, or into a parameter of `@BeforeAll`.
    // Reference exploration#the-setup-of-an-explored-test: If the class of an `@ExploreTest` has an `@AfterAll` method,
    // the test runs in [extra JVMs](#slower-modes) only if you set `embeddedcluster.explore.workers`. Each run then
    // calls both `@BeforeAll` and `@AfterAll`.
    // Reference exploration#the-setup-of-an-explored-test: If an exploration runs in the JVM of your test instead of in
    // [extra JVMs](#slower-modes), its runs follow one another. To run them side by side, add `@Execution(CONCURRENT)`.
    // This has no effect on a Spring test.
    /** Explores a test template. Each run in the test's own JVM is one of the invocations. */
    Stream<TestTemplateInvocationContext> invocations(ExtensionContext template, Attributes attributes);

    /** Any class begins. */
    void classBegins(ExtensionContext context) throws ClassNotFoundException;

    // Reference exploration#the-setup-of-an-explored-test: Each run of an exploration gets an empty folder in
    // `java.io.tmpdir`, and [an empty default `state.dir`](kafka.md#local-stores-of-kafka-streams) for Kafka Streams.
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

    // Reference exploration#waits-that-cause-trouble: your test waits in a way that an exploration [cannot
    // extend](#the-hold), as with `Thread.join` | The wait can end before your application has recovered from a fault.
    // This can cause a false bug report if the test then closes the application, or if the application needs many
    // seconds to report an error
    // Reference exploration#waits-that-cause-trouble: your test must see a temporary state, such as "in progress" |
    // After an extended wait, this state would be over, and the test would fail. So the testkit extends only the last
    // wait of the test, or no wait, and its summary says so
    // Reference exploration#waits-that-cause-trouble: your application lies in the test sources, and runs on the thread
    // of the test | An exploration cannot distinguish the waits of the application from the waits of the test. So after
    // a fault, it extends both
    /** Executes the method of any test. */
    void proceed(Invocation<Void> method, ExtensionContext test) throws Throwable;

    // Reference exploration#waits-that-cause-trouble: a run fails with a timeout of your application, of an HTTP client
    // or of `assertTimeoutPreemptively` | By default, the clock of an exploration jumps forward while all threads wait.
    // In this mode, such a timeout counts as no bug, and the summary lists the run as [not
    // judged](../explore-results.md#not-judged)
    // Reference exploration#waits-that-cause-trouble: your test has JUnit's `@Timeout` | `@Timeout` has no effect in
    // the [extra JVMs](#slower-modes) that run the test and skip idle time. Instead, the testkit ends a test that still
    // waits after about five minutes, including the skipped time. A slow test, and a test with a [long
    // fault](faults-by-name.md#long-faults), get more time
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
