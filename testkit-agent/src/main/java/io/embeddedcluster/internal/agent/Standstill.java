package io.embeddedcluster.internal.agent;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One look at all threads. It also ends the waits whose deadlines have passed in a jump. Threading: the timekeeper. */
final class Standstill {

    private final long waitCount = Waiter.waitCount();
    private final long nowNanos = SkippingClock.nanoTime();
    private final List<Waiter> blocked = new ArrayList<>();
    private final List<Wait> waits = new ArrayList<>();
    private long remainingNanos = Wait.ENDLESS;
    private @Nullable Waiter busy;

    Standstill() {
        for (Waiter waiter : Waiter.all()) {
            if (!(waiter.isVirtual ? isParked(waiter) : isWaiting(waiter))) {
                busy = waiter;
            }
        }
    }

    private boolean isParked(Waiter virtual) {
        Thread.State state = virtual.thread.getState();
        Wait wait = virtual.presentWait();
        if (wait != null) {
            waits.add(wait);
        }
        return state == Thread.State.WAITING || state == Thread.State.TIMED_WAITING || isOutside(virtual, state);
    }

    private boolean isWaiting(Waiter waiter) {
        Wait wait = waiter.presentWait();
        Thread.State state = waiter.thread.getState();
        if (state == Thread.State.BLOCKED) {
            blocked.add(waiter);
            return true;
        }
        if (wait == null) {
            return isOutside(waiter, state);
        }
        long ownNanos = wait.remainingNanos(nowNanos);
        if (ownNanos <= 0) {
            if (wait.isOvertaken()) {
                waiter.timeOut(wait);
            }
            return false;
        }
        waits.add(wait);
        remainingNanos = Math.min(remainingNanos, ownNanos);
        // A selector forgets its wake-up only after its wait has ended.
        return !wait.isEnded(waiter) && wait.equals(waiter.presentWait());
    }

    private static boolean isOutside(Waiter waiter, Thread.State state) {
        if (state == Thread.State.TERMINATED) {
            Waiter.forget(waiter.thread);
        }
        return state == Thread.State.NEW || state == Thread.State.TERMINATED;
    }

    /** {@return one thread that works, or that is about to} */
    Optional<Waiter> busyThread() {
        return Optional.ofNullable(busy);
    }

    /** {@return whether a thread has begun a wait since this look} */
    boolean isOutdated() {
        return waitCount != Waiter.waitCount();
    }

    /** {@return the next deadline, or the end of a least time, as a value of {@link SkippingClock#nanoTime}} Only if {@link #lastsUntilDeadline}. */
    long deadlineNanos(long leastNanos) {
        return nowNanos + Math.max(remainingNanos, leastNanos);
    }

    // Reference exploration#the-clock-of-a-worker: The clock does not jump while a child process runs, such as your
    // application [in a process of its own](../faults.md#kill-your-application), or a real broker. It does not jump
    // either while the worker waits for an answer from another process, or while Testcontainers waits for a real
    // container.
    // Reference exploration#the-clock-of-a-worker: The clock does not jump while a thread waits in a way that the
    // testkit cannot see, as in native code or an `AsynchronousChannelGroup`. The summary names this thread. Netty's
    // native transports wait in this way, so a worker turns them off with `io.netty.transport.noNative`.
    // Reference exploration#the-clock-of-a-worker: The clock does not jump while a thread waits to enter a
    // `synchronized` block that another thread holds, if one of the two threads is a virtual thread.
    /** {@return whether nothing can happen in this JVM before the next deadline} No thread may compute, and no data may be on its way between two sockets. */
    boolean lastsUntilDeadline() {
        if (busy != null || remainingNanos == Wait.ENDLESS || ChildProcesses.isAnyRunning()) {
            return false;
        }
        if (Endpoint.doesOtherProcessOweAnswer()
                || waits.stream().anyMatch(Wait::hasInput)
                || !blocked.stream().allMatch(Standstill::isBehindOtherWaiter)) {
            return false;
        }
        // A thread can wake a thread that this look has passed already, and then end or block without a wait.
        Standstill again = new Standstill();
        return again.busy == null && again.blocked.equals(blocked) && !isOutdated();
    }

    /** {@return whether a blocked thread needs a monitor that another thread keeps during its own wait} */
    private static boolean isBehindOtherWaiter(Waiter blocked) {
        long id = blocked.thread.threadId();
        ThreadInfo seen = ManagementFactory.getThreadMXBean().getThreadInfo(id);
        if (seen == null || seen.getLockInfo() == null || seen.getLockOwnerId() == id) {
            return false;
        }
        return Waiter.all().stream()
                .filter(owner -> owner.thread.threadId() == seen.getLockOwnerId())
                .anyMatch(owner -> !(owner.presentWait() instanceof Wait.OnMonitor releasing
                        && System.identityHashCode(releasing.monitor)
                                == seen.getLockInfo().getIdentityHashCode()));
    }
}
