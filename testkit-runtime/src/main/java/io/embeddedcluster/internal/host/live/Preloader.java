package io.embeddedcluster.internal.host.live;

import io.embeddedcluster.internal.host.UninterruptibleWait;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * Loads classes on a second thread during the first start of a system in this JVM. The loading ends before the start returns, because two threads
 * that initialize the same classes can deadlock.
 *
 * <p>Threading: any thread except event loops.
 */
public final class Preloader {
    private static final Duration END_TIMEOUT = Duration.ofSeconds(10);

    private final ClassLoader loader;
    private final List<Step> steps;
    private final AtomicBoolean isDue = new AtomicBoolean(true);
    private volatile boolean isStopped;

    /**
     * Loads nothing yet.
     *
     * @param loader finds the classes, and is the context class loader of the steps
     */
    public Preloader(ClassLoader loader, Step... steps) {
        this.loader = loader;
        this.steps = List.of(steps);
    }

    /** {@return a step that initializes the class with this name} */
    public static Step initialize(String name) {
        return () -> Class.forName(name, true, Thread.currentThread().getContextClassLoader());
    }

    /** {@return a preloader of Netty's event loop, for a part of a start that does not use Netty} */
    public static Preloader ofEventLoop() {
        return new Preloader(Preloader.class.getClassLoader(), EventLoops::loadClasses);
    }

    /**
     * Runs the start, and returns its result. The first call runs the steps meanwhile, in their order, unless the machine has only one processor. It
     * leaves out the steps that have not begun when the start ends.
     */
    public <T> T during(Supplier<T> start) {
        if (!isDue.getAndSet(false) || Runtime.getRuntime().availableProcessors() == 1) {
            return start.get();
        }
        Thread thread = new Thread(this::run, "embedded-cluster-preloader");
        thread.setDaemon(true);
        thread.setContextClassLoader(loader);
        thread.start();
        try {
            return start.get();
        } finally {
            isStopped = true;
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
