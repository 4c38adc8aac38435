package io.embeddedcluster.internal.host.live;

import io.embeddedcluster.internal.host.UninterruptibleWait;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.FastThreadLocalThread;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The event loop of one cluster, or the event loops that all proxies of this JVM share. All nodes of a cluster use the same event loop: a message
 * between them then wakes no other thread, which halves the time of an acknowledgement. No other cluster uses this loop, because a long task of
 * the other cluster would hold the heartbeats back, and real servers would fail over. The proxies have one loop per processor, but at most
 * {@value #MAX_LOOPS}.
 *
 * <p>The loops start with their first user and end with their last user. Otherwise their threads would keep the classes of finished tests
 * in memory. The threads are daemons, so that a cluster that is never closed does not keep the JVM alive.
 *
 * <p>Threading: any thread except event loops.
 */
final class EventLoops {

    private static final int MAX_LOOPS = 8;

    /** As much as a process has on Linux. Functions in C, which Redis scripts use, end the JVM if the stack is too small. */
    static final long STACK_BYTES = 8 << 20;

    private static final Duration END_TIMEOUT = Duration.ofSeconds(10);

    /** If a closed port is still open after this time, another program has taken it. */
    private static final Duration PORT_TIMEOUT = Duration.ofSeconds(5);

    private static @Nullable EventLoops shared;

    private final EventLoopGroup group;
    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private int userCount = 1;

    private EventLoops(int count) {
        Descriptors.prepare();
        ThreadFactory factory = new DefaultThreadFactory("embedded-cluster-loop", true) {
            @Override
            protected Thread newThread(Runnable task, String name) {
                return new FastThreadLocalThread(threadGroup, task, name, STACK_BYTES);
            }
        };
        ThreadFactory noting = task -> {
            Thread thread = factory.newThread(task);
            threads.add(thread);
            return thread;
        };
        group = new MultiThreadIoEventLoopGroup(count, noting, NioIoHandler.newFactory());
    }

    /** Loads the classes of a loop. Does nothing if too few file descriptors are free, which the next loop reports. */
    static void loadClasses() {
        try {
            own().leave();
        } catch (UncheckedIOException reportedLater) {
            // The thread of the test gets the same error.
        }
    }

    /** Makes one loop for one user, which must call {@link #leave} at the end. */
    static EventLoops own() {
        return new EventLoops(1);
    }

    /** Registers one more user of the shared loops, which must call {@link #leave} at the end. */
    static EventLoops join() {
        synchronized (EventLoops.class) {
            if (shared == null) {
                shared = new EventLoops(Math.min(Runtime.getRuntime().availableProcessors(), MAX_LOOPS));
            } else {
                shared.userCount++;
            }
            return shared;
        }
    }

    /** Ends the loops if they have no other user, and waits until this is done. */
    void leave() {
        synchronized (EventLoops.class) {
            userCount--;
            if (userCount > 0) {
                return;
            }
            if (equals(shared)) {
                shared = null;
            }
        }
        group.shutdownGracefully(0, END_TIMEOUT.toSeconds(), TimeUnit.SECONDS).awaitUninterruptibly();
        // Netty reports the end of a loop shortly before its thread ends. Some test suites look for threads that are
        // left.
        threads.forEach(thread -> UninterruptibleWait.onEndOf(thread, END_TIMEOUT));
    }

    /** {@return the event loop for the next cluster or proxy, in turn} */
    EventLoop next() {
        return group.next();
    }

    /**
     * Runs the task on the loop. If the loops have ended, the task runs at once on the calling thread, one at a time, so that a closed
     * cluster can still be inspected.
     */
    void execute(EventLoop loop, Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException ended) {
            synchronized (this) {
                task.run();
            }
        }
    }

    /** Runs the task on the loop after the delay. Forgets the task if the loops end earlier. */
    void executeAfter(EventLoop loop, Duration delay, Runnable task) {
        try {
            var _ = loop.schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException ended) {
            // The loops have ended, so there is nothing left to do.
        }
    }

    /**
     * Runs the callback when the operating system has also closed the sockets that this loop has closed, and refuses connections. The JDK
     * keeps the file descriptor of a closed channel open until the next turn of its selector.
     *
     * @param isListenedOn whether the port is still open in the operating system
     */
    void afterClosing(EventLoop loop, BooleanSupplier isListenedOn, Runnable closed) {
        execute(loop, () -> {
            if (loop.isShuttingDown()) {
                closed.run(); // the selector has ended, and has closed all its channels
            } else {
                afterNextTurn(loop, isListenedOn, closed, System.nanoTime() + PORT_TIMEOUT.toNanos());
            }
        });
    }

    /**
     * A turn of the event loop normally begins with the selector. It may be skipped if a task arrives at that moment, so this repeats until
     * the port is closed.
     */
    private static void afterNextTurn(
            EventLoop loop, BooleanSupplier isListenedOn, Runnable closed, long deadlineNanos) {
        boolean isLastTurn = System.nanoTime() - deadlineNanos > 0;
        // If the loop ends earlier, it cancels this timer.
        loop.schedule(() -> {}, 1, TimeUnit.NANOSECONDS).addListener(over -> {
            if (over.isSuccess() && !isLastTurn && isListenedOn.getAsBoolean()) {
                afterNextTurn(loop, isListenedOn, closed, deadlineNanos);
            } else {
                closed.run();
            }
        });
    }
}
