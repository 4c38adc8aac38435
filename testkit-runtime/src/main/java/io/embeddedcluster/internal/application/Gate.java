package io.embeddedcluster.internal.application;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Lets the effects of one start of an instance pass, wait or fail. Threading: any thread. */
final class Gate {

    /** How long a kill or a pause waits for the stubs that run already. */
    private static final Duration STUB_LIMIT = Duration.ofSeconds(1);

    /** The containers of Spring AMQP end the whole JVM if a listener throws an {@link Error}. */
    private static final String EXITS_AFTER_ERROR = "org.springframework.amqp.rabbit.listener.";

    enum State {
        OPEN,
        PAUSED,
        DEAD
    }

    /** Ends the thread of a killed instance. The usual handlers of an application catch no error. */
    static final class InstanceKilledError extends Error {
        private static final long serialVersionUID = 1L;

        InstanceKilledError(String instance) {
            super("the test has killed " + instance, null, false, false);
        }
    }

    private final String instance;
    private State state = State.OPEN;
    private int passingCount;

    Gate(String instance) {
        this.instance = instance;
    }

    synchronized boolean isDead() {
        return state == State.DEAD;
    }

    /** Returns when the effects that have begun are over. */
    synchronized void set(State next) {
        state = next;
        notifyAll();
        waitWhile(() -> next != State.OPEN && passingCount > 0);
    }

    /** Ends after {@link #STUB_LIMIT}, or at an interrupt. */
    private synchronized void waitWhile(BooleanSupplier condition) {
        long deadlineNanos = System.nanoTime() + STUB_LIMIT.toNanos();
        try {
            while (condition.getAsBoolean() && deadlineNanos - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, deadlineNanos - System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits while the instance is paused. A paused process notices no interrupt, and the end of the world ends each pause. */
    synchronized void awaitOpen() {
        boolean wasInterrupted = false;
        while (state == State.PAUSED) {
            try {
                wait();
            } catch (InterruptedException e) {
                wasInterrupted = true;
            }
        }
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
        if (state == State.DEAD) {
            InstanceKilledError killed = new InstanceKilledError(instance);
            if (StackWalker.getInstance()
                    .walk(frames ->
                            frames.anyMatch(frame -> frame.getClassName().startsWith(EXITS_AFTER_ERROR)))) {
                // The container rejects its message after an exception. The kill interrupts this thread when the
                // connections are gone.
                waitWhile(() -> true);
                throw new IllegalStateException(killed.getMessage());
            }
            throw killed;
        }
    }

    void pass(Runnable effect) {
        synchronized (this) {
            awaitOpen();
            passingCount++;
        }
        try {
            effect.run();
        } finally {
            synchronized (this) {
                passingCount--;
                notifyAll();
            }
        }
    }
}
