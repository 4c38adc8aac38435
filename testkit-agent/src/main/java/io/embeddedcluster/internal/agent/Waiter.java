package io.embeddedcluster.internal.agent;

import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** One thread that must wait before the clock can jump. Threading: the thread itself begins and ends its waits, and the timekeeper reads them. */
final class Waiter {

    private static final Map<Thread, Waiter> ALL = new ConcurrentHashMap<>();

    /** Rises whenever a thread begins a wait. If it has stayed the same, no thread has worked between two waits. */
    private static final AtomicLong WAIT_COUNT = new AtomicLong();

    final Thread thread;

    /** The scheduler of virtual threads keeps their deadlines, and its own threads are waiters too. */
    final boolean isVirtual;

    /** Whether the next {@link LockSupport#park} returns at once. */
    volatile boolean hasPermit;

    /** The timeout of the next selection. */
    long selectNanos;

    /** When the last wait has begun. Only the thread itself uses this field. */
    long waitBeginNanos;

    /** Whether the last wait has lasted until its deadline. Only the thread itself uses this field. */
    boolean hasTimedOut;

    volatile @Nullable Runnable afterWait;

    private volatile @Nullable Wait wait;
    private volatile @Nullable Thread observer;
    private volatile long lastWaitNumber;
    private boolean isTakingPermit;

    private Waiter(Thread thread) {
        this.thread = thread;
        isVirtual = thread.isVirtual();
    }

    static void register(Thread thread) {
        ALL.putIfAbsent(thread, new Waiter(thread));
    }

    static void forget(Thread thread) {
        ALL.remove(thread);
    }

    static Collection<Waiter> all() {
        return ALL.values();
    }

    static long waitCount() {
        return WAIT_COUNT.get();
    }

    static @Nullable Waiter of(Object thread) {
        return ALL.get(thread);
    }

    /** {@return the present thread, unless the agent ignores it or it is virtual} */
    static @Nullable Waiter ofPlatformThread() {
        Waiter waiter = of(Thread.currentThread());
        return waiter == null || waiter.isVirtual || waiter.isTakingPermit ? null : waiter;
    }

    @Nullable
    Wait presentWait() {
        return wait;
    }

    long lastWaitNumber() {
        return lastWaitNumber;
    }

    /** Lets the next wait of this thread unpark another thread. */
    void observe(Thread other) {
        observer = other;
    }

    void begin(Wait next) {
        lastWaitNumber = WAIT_COUNT.incrementAndGet();
        waitBeginNanos = next.beginNanos;
        wait = next;
        Thread waiting = observer;
        if (waiting != null) {
            observer = null;
            LockSupport.unpark(waiting);
        }
    }

    /** The lock lets exactly the wait that an interrupt ends know of this interrupt. */
    synchronized void beginInterruptibly(Wait.OnMonitor next) {
        next.wasInterrupted = thread.isInterrupted();
        begin(next);
    }

    synchronized void setInterrupted() {
        JdkInternals.setInterrupted(thread, true);
        if (wait instanceof Wait.OnMonitor present) {
            present.wasInterrupted = true;
        }
    }

    synchronized void end() {
        Wait ended = wait;
        hasTimedOut = afterWait != null && ended != null && ended.remainingNanos(SkippingClock.commonNanos()) <= 0;
        wait = null;
    }

    /** The task can wait itself, so it is taken first. */
    void runTaskAfterWait() {
        Runnable task = afterWait;
        if (task != null) {
            afterWait = null;
            task.run();
        }
    }

    /** The lock keeps the wake-up away from a later wait. */
    synchronized void timeOut(Wait overdue) {
        if (overdue.equals(wait)) {
            overdue.timeOut(thread);
        }
    }

    /** Takes back what {@link JdkInternals#wake} does beside its purpose, so that the next wait of this thread does not end early. */
    void forgetWake() {
        JdkInternals.clearWake();
        isTakingPermit = true;
        LockSupport.parkNanos(1);
        isTakingPermit = false;
        if (thread.isInterrupted()) {
            JdkInternals.wake(thread);
        } else if (hasPermit) {
            LockSupport.unpark(thread);
        }
    }
}
