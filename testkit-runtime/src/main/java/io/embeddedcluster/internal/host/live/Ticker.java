package io.embeddedcluster.internal.host.live;

import io.embeddedcluster.internal.host.UninterruptibleWait;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Repeats a task on its own daemon thread until it is closed. If the task throws, the ticker ends.
 *
 * <p>Threading: can be closed on any thread, including its own.
 */
public final class Ticker implements AutoCloseable {

    /** Long, because the task may wait for a cluster. */
    private static final Duration END_TIMEOUT = Duration.ofSeconds(60);

    private final String name;
    private final Thread thread;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final CountDownLatch ended = new CountDownLatch(1);
    private final AtomicBoolean isStarted = new AtomicBoolean();

    /**
     * Creates a ticker that has not started.
     *
     * @param pause the time between two runs of the task
     * @param defects receives an exception that the task throws before the ticker is closed
     */
    public Ticker(String name, Duration pause, Runnable round, Consumer<Throwable> defects) {
        this.name = name;
        this.thread = new Thread(() -> run(pause, round, defects), "embedded-cluster-" + name);
        this.thread.setDaemon(true);
    }

    /** Starts the ticker. The first run follows after a pause. */
    public void start() {
        isStarted.set(true);
        thread.start();
    }

    private void run(Duration pause, Runnable round, Consumer<Throwable> defects) {
        try {
            while (!closed.await(pause.toNanos(), TimeUnit.NANOSECONDS)) {
                round.run();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // only the task itself can interrupt this thread
        } catch (RuntimeException | Error problem) {
            if (closed.getCount() > 0) {
                defects.accept(problem);
            }
        } finally {
            ended.countDown();
        }
    }

    /** Prevents further runs, and does not wait for the current one. */
    public void stop() {
        closed.countDown();
    }

    /** Stops the ticker, and waits for the end of the current run. */
    @Override
    public void close() {
        stop();
        if (isStarted.get() && !Thread.currentThread().equals(thread) && !UninterruptibleWait.on(ended, END_TIMEOUT)) {
            throw new IllegalStateException(name + " did not end within " + END_TIMEOUT.toSeconds() + " s");
        }
    }
}
