package io.embeddedcluster.internal.host.live;

import io.embeddedcluster.internal.host.UninterruptibleWait;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * Loads classes on a second thread while a cluster starts. The loading ends before the start returns, because two threads that initialize
 * the same classes can deadlock.
 *
 * <p>Threading: any thread except event loops.
 */
public final class Preloader {

    private static final Duration END_TIMEOUT = Duration.ofSeconds(10);

    private final List<Step> steps;
    private volatile boolean isStopped;

    private Preloader(List<Step> steps) {
        this.steps = steps;
    }

    /**
     * Runs the start, and returns its result. Runs the steps meanwhile, in their order, unless the machine has only one processor. Leaves
     * out the steps that have not begun when the start ends.
     *
     * @param loader the context class loader of the steps
     */
    public static <T> T during(Supplier<T> start, ClassLoader loader, List<Step> steps) {
        if (Runtime.getRuntime().availableProcessors() == 1) {
            return start.get();
        }
        Preloader preloader = new Preloader(steps);
        Thread thread = new Thread(preloader::run, "embedded-cluster-preloader");
        thread.setDaemon(true);
        thread.setContextClassLoader(loader);
        thread.start();
        try {
            return start.get();
        } finally {
            preloader.isStopped = true;
            UninterruptibleWait.onEndOf(thread, END_TIMEOUT);
        }
    }

    private void run() {
        for (Step step : steps) {
            try {
                if (!isStopped) {
                    step.load();
                }
            } catch (ClassNotFoundException missing) {
                return;
            } catch (LinkageError broken) {
                // If the test needs this class, it gets the error itself.
            }
        }
    }

    /** Loads some classes. */
    @FunctionalInterface
    public interface Step {

        /**
         * Loads the classes.
         *
         * @throws ClassNotFoundException if the later steps are of no use either
         */
        void load() throws ClassNotFoundException;
    }
}
