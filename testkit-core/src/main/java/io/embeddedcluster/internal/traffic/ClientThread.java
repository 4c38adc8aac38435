package io.embeddedcluster.internal.traffic;

import io.embeddedcluster.internal.engine.Engine;
import io.embeddedcluster.internal.host.UninterruptibleWait;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;

/** Repeats the step of a client until the traffic or the cluster is closed, and then closes the client. Threading: any thread. */
final class ClientThread {

    private final String name;
    private final Engine engine;
    private final Runnable step;
    private final Runnable closeClient;
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile boolean isStopped;
    private volatile @Nullable RuntimeException failure;

    ClientThread(String name, Engine engine, Runnable step, Runnable closeClient) {
        this.name = name;
        this.engine = engine;
        this.step = step;
        this.closeClient = closeClient;
    }

    /** {@return the exception for configs that a client has refused} A client wraps the reason into a general exception. */
    static IllegalArgumentException refused(String configs, RuntimeException refusal) {
        Throwable reason = refusal.getCause() == null ? refusal : refusal.getCause();
        return new IllegalArgumentException(configs + ": " + reason.getMessage(), refusal);
    }

    void start() {
        Thread.ofPlatform().name(name).daemon().start(this::run);
    }

    private void run() {
        try {
            while (!isStopped && !engine.isClosed()) {
                step.run();
            }
        } catch (RuntimeException thrown) {
            failure = isStopped ? null : thrown;
        } finally {
            try {
                closeClient.run();
            } finally {
                ended.countDown();
            }
        }
    }

    Optional<RuntimeException> failure() {
        return Optional.ofNullable(failure);
    }

    /**
     * Ends the thread, and waits for it.
     *
     * @param wakeUp ends a step that blocks
     */
    void stop(Runnable wakeUp) {
        isStopped = true;
        if (ended.getCount() > 0) {
            wakeUp.run();
        }
        if (!UninterruptibleWait.on(ended, Engine.WAIT_LIMIT)) {
            throw new IllegalStateException("the thread " + name + " has not ended, because its client does not close");
        }
    }
}
