package io.embeddedcluster.internal.explore.run.hold;

import io.embeddedcluster.internal.engine.Engine;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Takes over the timeouts of a test in Kotlin's {@code runBlocking}. Kotlin would end them on a thread of its own, even while the testkit holds the test.
 * This class does not link to Kotlin.
 *
 * <p>Threading: the thread of the test, and a timer that wakes it.
 */
final class CoroutineTimeouts implements AutoCloseable {

    /** Gets the task of each delay and timeout. */
    static final String SCHEDULE = "kotlinx.coroutines.EventLoopImplBase.schedule";

    static final String TIMEOUT = "kotlinx.coroutines.EventLoopImplBase$DelayedRunnableTask";
    static final String DEADLINE = "nanoTime";
    static final String HEAP = "getHeap";

    private static final Duration NEVER = Duration.ofDays(1);
    private static final Duration BETWEEN_WAKES = Duration.ofMillis(50);

    /** A block that never suspends gets its timeout after so many wakes. */
    private static final int MOST_WAKES = 20;

    private final AtomicInteger wakeCount = new AtomicInteger();
    private final Thread test = Thread.currentThread();
    private final Engine engine;
    private final Map<Runnable, Long> deadlineNanos = new ConcurrentHashMap<>();
    private Optional<Runnable> endOfWakes = Optional.empty();
    private volatile boolean isHeld;

    CoroutineTimeouts(Engine engine) {
        this.engine = engine;
    }

    /** Leaves a delay, and the timeout of an unknown version of Kotlin, as they are. */
    void takeOver(Object task) {
        if (!task.getClass().getName().equals(TIMEOUT)) {
            return;
        }
        try {
            Field deadline = task.getClass().getField(DEADLINE);
            long nanos = deadline.getLong(task);
            deadline.setLong(task, nanos + NEVER.toNanos());
            deadlineNanos.put((Runnable) task, nanos);
        } catch (ReflectiveOperationException unknownVersion) {
            return;
        }
        endOfWakes =
                endOfWakes.or(() -> Optional.of(engine.repeat("timeouts of coroutines", BETWEEN_WAKES, this::wake)));
    }

    private void wake() {
        if (!isHeld && !due().isEmpty()) {
            if (wakeCount.incrementAndGet() > MOST_WAKES) {
                fire();
            }
            LockSupport.unpark(test);
        }
    }

    /** @param prolongs gets whether a timeout is due, and can hold the thread */
    void afterWait(Predicate<Boolean> prolongs) {
        isHeld = true;
        boolean isDue = isDue();
        if (!prolongs.test(isDue) && isDue) {
            fire();
        }
        wakeCount.set(0);
        isHeld = false;
    }

    private List<Runnable> due() {
        long nowNanos = System.nanoTime();
        return deadlineNanos.entrySet().stream()
                .filter(each -> each.getValue() - nowNanos <= 0)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** {@return whether the time of a timeout is over, although its block has not ended} */
    private boolean isDue() {
        deadlineNanos
                .keySet()
                .removeIf(task -> ReflectionSupport.findMethod(task.getClass(), HEAP)
                        .filter(heap -> ReflectionSupport.invokeMethod(heap, task) == null)
                        .isPresent());
        return !due().isEmpty();
    }

    /** Lets the due timeouts end their blocks. */
    private void fire() {
        for (Runnable task : due()) {
            deadlineNanos.remove(task);
            task.run();
        }
    }

    @Override
    public void close() {
        endOfWakes.ifPresent(Runnable::run);
    }
}
