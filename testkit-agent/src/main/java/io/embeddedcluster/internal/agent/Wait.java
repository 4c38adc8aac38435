package io.embeddedcluster.internal.agent;

import java.io.FileDescriptor;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** One wait of one thread. The operating system can need long to run a thread again, so each kind of wait knows by itself whether it is over. */
abstract sealed class Wait {

    /** The timeout of a wait without a deadline. */
    static final long ENDLESS = Long.MAX_VALUE;

    /** A longer timeout counts as endless, so that no sum overflows. */
    private static final long LONGEST_NANOS = TimeUnit.DAYS.toNanos(365);

    private final long skippedMillis = SkippingClock.skippedMillis();
    final long beginNanos = SkippingClock.commonNanos();
    private final long timeoutNanos;

    private Wait(long timeoutNanos) {
        this.timeoutNanos = timeoutNanos > LONGEST_NANOS ? ENDLESS : timeoutNanos;
    }

    /** {@return the time until the deadline, or {@link #ENDLESS}} */
    final long remainingNanos(long nowNanos) {
        return timeoutNanos == ENDLESS ? ENDLESS : timeoutNanos - (nowNanos - beginNanos);
    }

    /** {@return whether the clock has jumped, so that the timeout of the operating system would come too late} */
    final boolean isOvertaken() {
        return skippedMillis != SkippingClock.skippedMillis();
    }

    /** {@return whether another thread has ended this wait} */
    abstract boolean isEnded(Waiter waiter);

    /** {@return whether a socket has ended this wait, or is about to} */
    boolean hasInput() {
        return false;
    }

    /** Ends the wait as its timeout would. */
    abstract void timeOut(Thread thread);

    /** A wait in {@link LockSupport}, and so in all of {@code java.util.concurrent}. */
    static final class Park extends Wait {

        Park(long timeoutNanos) {
            super(timeoutNanos);
        }

        @Override
        boolean isEnded(Waiter waiter) {
            return waiter.hasPermit
                    || waiter.thread.isInterrupted()
                    || waiter.thread.getState() == Thread.State.RUNNABLE;
        }

        @Override
        void timeOut(Thread thread) {
            LockSupport.unpark(thread);
        }
    }

    /** A wait in {@link Object#wait}. After a notification, the JVM shows the thread as blocked. */
    static final class OnMonitor extends Wait {

        final Object monitor;
        volatile boolean wasWoken;

        /** The JVM clears the flag of the thread while it still shows the thread as waiting. */
        volatile boolean wasInterrupted;

        OnMonitor(Object monitor, long timeoutNanos) {
            super(timeoutNanos);
            this.monitor = monitor;
        }

        @Override
        boolean isEnded(Waiter waiter) {
            return wasInterrupted
                    || waiter.thread.getState() == Thread.State.RUNNABLE
                    || (monitor instanceof Thread joined && joined.getState() == Thread.State.TERMINATED);
        }

        @Override
        void timeOut(Thread thread) {
            wasWoken = true;
            JdkInternals.wake(thread);
        }
    }

    /** A wait in {@link Selector#select}. */
    static final class Select extends Wait {

        private final Selector selector;

        Select(Selector selector, long timeoutNanos) {
            super(timeoutNanos);
            this.selector = selector;
        }

        @Override
        boolean isEnded(Waiter waiter) {
            return JdkInternals.isWokenUp(selector);
        }

        @Override
        boolean hasInput() {
            try {
                for (SelectionKey key : selector.keys()) {
                    int events = JdkInternals.events(key);
                    if (events != 0 && Endpoint.hasInput(JdkInternals.descriptor(key), events)) {
                        return true;
                    }
                }
                return false;
            } catch (ClosedSelectorException isWakingUp) {
                return true;
            }
        }

        @Override
        void timeOut(Thread thread) {
            selector.wakeup();
        }
    }

    /** A wait for one socket. Nothing can end it from outside, so a wait with a deadline looks at the clock by itself. */
    static final class OnSocket extends Wait {

        private final FileDescriptor socket;
        private final int events;

        OnSocket(FileDescriptor socket, int events, long timeoutNanos) {
            super(timeoutNanos);
            this.socket = socket;
            this.events = events;
        }

        @Override
        boolean isEnded(Waiter waiter) {
            return false;
        }

        @Override
        boolean hasInput() {
            return Endpoint.hasInput(socket, events) || Endpoint.leadsToOtherProcess(socket);
        }

        @Override
        void timeOut(Thread thread) {}
    }
}
