package io.embeddedcluster.internal.engine.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The child processes of one cluster, and the folder with their files.
 *
 * <p>If this JVM ends, for whatever reason, the {@link Janitor} kills the processes and deletes the folder.
 *
 * <p>Threading: any thread. Orders to processes run one after the other on a thread of their own.
 */
public final class ChildProcesses implements AutoCloseable {

    private static final int CLOSE_SECONDS = 30;

    private final Consumer<Throwable> defects;
    private final Path folder;
    private final ExecutorService orders = Executors.newSingleThreadExecutor(task -> {
        Thread thread = new Thread(task, "embedded-cluster-processes");
        thread.setDaemon(true);
        return thread;
    });

    /**
     * Makes the folder.
     *
     * @param defects receives the exceptions of orders
     * @param ownClasses the classes of the testkit that the processes need
     * @throws UncheckedIOException if this JVM may not write files or start processes
     */
    ChildProcesses(Consumer<Throwable> defects, Class<?>... ownClasses) {
        this.defects = defects;
        try {
            folder = Janitor.newFolder("cluster-");
            for (Class<?> main : ownClasses) {
                Janitor.copyClass(main, classes());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "real servers need a temporary folder and the right to start processes: " + e.getMessage(), e);
        }
    }

    /** {@return the program {@code java} of this JVM} */
    public static String java() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }

    /** {@return the folder with all files of the processes} */
    public Path folder() {
        return folder;
    }

    /** {@return the folder with the main classes of the child processes} */
    public Path classes() {
        return folder.resolve("classes");
    }

    /** {@return the file into which a server writes its process id; {@link CleanupMain} reads it} */
    public Path pidFile(String name) {
        return folder.resolve(name + CleanupMain.PID_FILE_ENDING);
    }

    /** Deletes a folder in the order of the starts and kills, so that a process which was killed earlier no longer writes there. */
    public void delete(Path files) {
        execute(() -> CleanupMain.delete(files.toFile()));
    }

    /** Runs the order after the orders before it. Does nothing if the processes are closed. */
    void execute(Runnable order) {
        try {
            orders.execute(() -> {
                try {
                    order.run();
                } catch (RuntimeException | Error problem) {
                    defects.accept(problem);
                }
            });
        } catch (RejectedExecutionException closed) {
            // All processes are dead, or will be killed.
        }
    }

    /** Kills all processes, deletes the folder, and returns when both is done. */
    @Override
    public void close() {
        orders.shutdown();
        boolean areStarted = true;
        try {
            areStarted = orders.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        CleanupMain.clean(folder.toFile());
        if (!areStarted) {
            throw new IllegalStateException(
                    "the processes of the cluster did not end within " + CLOSE_SECONDS + " seconds: " + folder);
        }
    }
}
