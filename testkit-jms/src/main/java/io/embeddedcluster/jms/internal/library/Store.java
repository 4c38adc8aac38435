package io.embeddedcluster.jms.internal.library;

import io.embeddedcluster.internal.engine.DurationText;
import io.embeddedcluster.internal.engine.Engine;
import io.embeddedcluster.internal.engine.EngineException;
import io.embeddedcluster.jms.internal.bridge.BrokerListener;
import io.embeddedcluster.jms.internal.bridge.BrokerSpec;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A data folder, and the runs that want it. One run has the folder, and the others wait in line, as the brokers of a pair with a shared
 * store do.
 *
 * <p>Threading: any thread. All calls into the library run one after the other on a thread of the store, so no other thread keeps a
 * reference to the library.
 */
final class Store {

    private final LibraryLoader loader;
    private final Path folder;
    private final ExecutorService orders;
    private final Deque<BrokerLife> line = new ArrayDeque<>();
    private final List<Throwable> defects;

    private volatile boolean isClosed;

    Store(LibraryLoader loader, Path folder, List<Throwable> defects) {
        this.loader = loader;
        this.folder = folder;
        this.defects = defects;
        this.orders = Executors.newSingleThreadExecutor(task -> {
            // The library's threads inherit from this thread, so it must not look like a part of the test or of an
            // instance.
            Thread thread = new Thread(null, task, "embedded-jms-" + folder.getFileName(), 0, false);
            thread.setContextClassLoader(loader);
            thread.setDaemon(true);
            return thread;
        });
    }

    BrokerLife newRun(BrokerSpec spec, BrokerListener listener) {
        return new BrokerLife(loader, spec, listener);
    }

    void start(BrokerLife run) {
        execute(() -> {
            line.add(run);
            if (line.size() > 1) {
                run.waiting(true);
            } else {
                bootNext();
            }
        });
    }

    private void bootNext() {
        if (!isClosed && !line.isEmpty()) {
            line.element().boot(folder);
        }
    }

    // Reference jms#differences-from-production: the second broker of a Classic pair takes over the shared store | when
    // it gets the file lock | when the first broker has stopped
    /** Ends a run, calls back, and gives the folder to the next run. */
    void end(BrokerLife run, boolean isKill, Runnable whenEnded) {
        run.end(isKill);
        execute(() -> {
            boolean hasFolder = line.peek() == run;
            line.remove(run);
            try {
                if (isKill && !isClosed) {
                    run.stopWithImage(folder);
                } else {
                    run.stop();
                }
            } finally {
                whenEnded.run();
                if (hasFolder) {
                    bootNext();
                }
            }
        });
    }

    /** From now on, no run starts, and a kill needs no image. */
    void refuseRuns() {
        isClosed = true;
    }

    /** Waits until the orders are done, and ends the thread. If the wait fails, the thread still does its orders. */
    void shutdown() {
        try {
            await("end", () -> true);
        } finally {
            orders.shutdown();
        }
    }

    /** Runs an order after the orders before it. If the order fails, the cluster fails when it closes. */
    void execute(Order order) {
        try {
            orders.execute(() -> {
                try {
                    order.run();
                } catch (Exception | Error e) {
                    defects.add(e);
                }
            });
        } catch (RejectedExecutionException shutDown) {
            // All runs have ended, and no run starts any more.
        }
    }

    /** Runs a call after the orders before it, and waits for its result. */
    <T> T await(String what, Callable<T> call) {
        try {
            return orders.submit(call).get(Engine.BOOT_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw new EngineException(folder.getFileName() + " could not " + what + ": " + e.getCause(), e);
        } catch (TimeoutException e) {
            throw new EngineException(
                    folder.getFileName() + " did not " + what + " within " + DurationText.of(Engine.BOOT_LIMIT), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new EngineException("interrupted while waiting for " + folder.getFileName() + " to " + what, e);
        }
    }

    /** Work for the thread of the store. */
    interface Order {
        void run() throws Exception;
    }
}
