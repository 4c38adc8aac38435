package io.embeddedcluster.internal.fault;

import io.embeddedcluster.internal.engine.DurationText;
import io.embeddedcluster.internal.engine.EngineException;
import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.journal.Wakeups;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * The use of some clusters by one test, while JUnit runs tests in parallel. Tests without faults use a cluster together, and a test with faults uses
 * it alone. A test takes all its clusters at once and before it begins, so two tests never wait for each other. A class takes a turn for its
 * set-up, and its own tests can run within this turn.
 *
 * <p>Threading: any thread but an event loop.
 */
public final class TestTurn implements AutoCloseable {

    /** All other tests of a cluster can come first. */
    private static final Duration LIMIT = Duration.ofHours(2);

    /** Stands for all servers that no annotation declares, such as containers. The testkit cannot see which of them a test uses. */
    public static final Object UNDECLARED_SERVERS = new Object();

    private static final List<TestTurn> RUNNING = new ArrayList<>();

    private final User user;
    private final List<Object> clusters;
    private final BooleanSupplier canInject;
    private final Thread thread = Thread.currentThread();
    private volatile boolean hasInjected;

    /**
     * A test, or the set-up of a class.
     *
     * @param run stands for one run of JUnit; a test can start another run, and wait for it
     * @param testClass stands for the outermost class
     */
    public record User(Object run, Object testClass, boolean isSetUp) {}

    private TestTurn(User user, List<Object> clusters, BooleanSupplier canInject) {
        this.user = user;
        this.clusters = clusters;
        this.canInject = canInject;
    }

    /**
     * Waits until a test may use its clusters.
     *
     * @param clusters engines, or {@link #UNDECLARED_SERVERS}
     * @param canInject says whether the test can inject a fault; it is asked only if two tests need one cluster
     */
    public static TestTurn take(User user, List<Object> clusters, BooleanSupplier canInject) {
        TestTurn turn = new TestTurn(user, clusters, canInject);
        String what = "other tests have left the cluster";
        if (!Polling.await(what, LIMIT, turn::tryToBegin)) {
            throw new EngineException("waited " + DurationText.of(LIMIT) + " until " + what + ", in vain");
        }
        return turn;
    }

    /** A thread of JUnit that waits for its dynamic tests can execute another test. It must not wait for itself. */
    private boolean tryToBegin() {
        synchronized (RUNNING) {
            return RUNNING.stream()
                            .filter(other -> !other.thread.equals(thread) && isBeside(other))
                            .filter(other -> !Collections.disjoint(other.clusters, clusters))
                            .noneMatch(other -> other.mustBeAlone() || mustBeAlone())
                    && RUNNING.add(this);
        }
    }

    private boolean isBeside(TestTurn other) {
        boolean isWithin = user.testClass.equals(other.user.testClass) && (user.isSetUp || other.user.isSetUp);
        return user.run.equals(other.user.run) && !equals(other) && !isWithin;
    }

    /** {@return whether the user can inject a fault, or has done so} */
    public boolean mustBeAlone() {
        return hasInjected || canInject.getAsBoolean();
    }

    /**
     * Keeps further tests away from a cluster that gets a fault, also if the testkit has not foreseen the fault.
     *
     * @throws IllegalStateException if several tests use the cluster at present
     */
    public static void beforeFault(Object cluster, String fault) {
        synchronized (RUNNING) {
            List<TestTurn> turns = RUNNING.stream()
                    .filter(turn -> turn.clusters.contains(cluster))
                    .toList();
            if (turns.stream().anyMatch(turn -> turns.stream().anyMatch(turn::isBeside))) {
                throw new IllegalStateException(fault
                        + " would hit another test that uses this cluster at present (expected: a call in the test sources,"
                        + " which the testkit sees in advance, or @Isolated on the test class)");
            }
            turns.forEach(turn -> turn.hasInjected = true);
        }
    }

    @Override
    public void close() {
        synchronized (RUNNING) {
            RUNNING.remove(this);
        }
        Wakeups.raise();
    }
}
