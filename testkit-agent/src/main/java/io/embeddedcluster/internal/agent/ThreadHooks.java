package io.embeddedcluster.internal.agent;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Rewritten classes call these methods when a thread starts, sleeps, waits or parks. Threading: any thread. */
public final class ThreadHooks {

    /** These threads of the JDK only pass events on to virtual threads, and the timekeeper sees these events by itself. */
    private static final Set<String> MESSENGERS =
            Set.of("MasterPoller", "Read-Poller", "Write-Poller", "VirtualThread-unblocker");

    private static final int MOST_NANOS = 999_999;
    private static final long LEAST_PARK_NANOS = 5 * SkippingClock.NANOS_PER_MILLI;

    private ThreadHooks() {}

    /** A thread is about to start. */
    public static void starting(Thread thread) {
        if (thread.getClass().getClassLoader() != null || !MESSENGERS.contains(thread.getName())) {
            Waiter.register(thread);
        }
    }

    /** Replaces the statement with which {@link Thread#interrupt} sets the flag of a thread. */
    public static void setInterrupted(Thread thread) {
        Waiter waiter = Waiter.of(thread);
        if (waiter == null) {
            JdkInternals.setInterrupted(thread, true);
        } else {
            waiter.setInterrupted();
        }
    }

    /** A child process has started. */
    public static void started(Process child) {
        ChildProcesses.add(child);
    }

    /** Replaces {@link Thread#sleep(long)}. */
    public static void sleep(long millis) throws InterruptedException {
        sleep(millis, 0);
    }

    /** Replaces {@link Thread#sleep(Duration)}. */
    public static void sleep(Duration time) throws InterruptedException {
        long nanos = TimeUnit.NANOSECONDS.convert(time);
        if (nanos >= 0) {
            sleep(nanos / SkippingClock.NANOS_PER_MILLI, (int) (nanos % SkippingClock.NANOS_PER_MILLI));
        }
    }

    /** Replaces {@link Thread#sleep(long, int)}. Only an interrupt can end the JVM's own sleep, so the thread waits on a monitor instead. */
    public static void sleep(long millis, int nanos) throws InterruptedException {
        Waiter waiter = Waiter.ofPlatformThread();
        if (millis <= 0 || nanos < 0 || nanos > MOST_NANOS || waiter == null) {
            Thread.sleep(millis, nanos);
            return;
        }
        long beginNanos = SkippingClock.commonNanos();
        long timeoutNanos = Math.min(TimeUnit.MILLISECONDS.toNanos(millis), Long.MAX_VALUE - MOST_NANOS) + nanos;
        Object own = new Object();
        try {
            synchronized (own) {
                for (long rest = timeoutNanos;
                        rest > 0;
                        rest = timeoutNanos - (SkippingClock.commonNanos() - beginNanos)) {
                    waitOn(waiter, own, (rest - 1) / SkippingClock.NANOS_PER_MILLI + 1, 0);
                }
            }
        } catch (InterruptedException withoutMessage) {
            throw new InterruptedException("sleep interrupted");
        }
        waiter.runTaskAfterWait();
    }

    /** Replaces a wait that is too short to park, and that its caller repeats. */
    public static boolean awaitWithoutSpinning(CountDownLatch latch, long time, TimeUnit unit)
            throws InterruptedException {
        return latch.await(Math.max(unit.toNanos(time), LEAST_PARK_NANOS), TimeUnit.NANOSECONDS);
    }

    /** Replaces {@link Object#wait()}. */
    public static void waitOn(Object monitor) throws InterruptedException {
        waitOn(monitor, 0, 0);
    }

    /** Replaces {@link Object#wait(long)}. */
    public static void waitOn(Object monitor, long millis) throws InterruptedException {
        waitOn(monitor, millis, 0);
    }

    /** Replaces {@link Object#wait(long, int)}. */
    @SuppressWarnings("WaitNotInLoop") // the caller has the loop
    public static void waitOn(Object monitor, long millis, int nanos) throws InterruptedException {
        Waiter waiter = Waiter.ofPlatformThread();
        if (waiter == null) {
            monitor.wait(millis, nanos);
            return;
        }
        waitOn(waiter, monitor, millis, nanos);
        waiter.runTaskAfterWait();
    }

    @SuppressWarnings("WaitNotInLoop") // the caller has the loop
    private static void waitOn(Waiter waiter, Object monitor, long millis, int nanos) throws InterruptedException {
        long timeoutNanos =
                Math.max(TimeUnit.MILLISECONDS.toNanos(millis), TimeUnit.MILLISECONDS.toNanos(millis) + nanos);
        Wait.OnMonitor wait = new Wait.OnMonitor(monitor, timeoutNanos == 0 ? Wait.ENDLESS : timeoutNanos);
        waiter.beginInterruptibly(wait);
        try {
            monitor.wait(millis, nanos);
        } finally {
            waiter.end();
            if (wait.wasWoken) {
                waiter.forgetWake();
            }
        }
    }

    /**
     * The thread is about to park.
     *
     * @param time if absolute, the deadline in milliseconds since 1970; otherwise the timeout in nanoseconds, or 0 for none
     * @return the time to give to the JVM
     */
    public static long parking(boolean isAbsolute, long time) {
        Waiter waiter = Waiter.ofPlatformThread();
        if (waiter != null) {
            waiter.begin(new Wait.Park(timeoutOfPark(isAbsolute, time)));
        }
        return isAbsolute ? Math.max(0, Math.max(0, time) - SkippingClock.skippedMillis()) : time;
    }

    private static long timeoutOfPark(boolean isAbsolute, long time) {
        if (isAbsolute) {
            return TimeUnit.MILLISECONDS.toNanos(Math.max(0, Math.max(0, time) - SkippingClock.currentTimeMillis()));
        }
        return time == 0 ? Wait.ENDLESS : Math.max(0, time);
    }

    /** The park has returned. */
    public static void parked() {
        Waiter waiter = Waiter.ofPlatformThread();
        if (waiter != null) {
            waiter.end();
            waiter.hasPermit = false;
            waiter.runTaskAfterWait();
        }
    }

    /** The present thread is about to unpark a thread. */
    public static void unparking(Object thread) {
        Waiter waiter = thread == null ? null : Waiter.of(thread);
        if (waiter != null) {
            waiter.hasPermit = true;
        }
    }
}
