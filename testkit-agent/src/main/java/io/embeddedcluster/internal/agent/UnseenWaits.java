package io.embeddedcluster.internal.agent;

import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Names a thread that waits in native code, where the agent cannot see the wait. This only explains a slow exploration. Threading: the timekeeper. */
final class UnseenWaits {

    /** A thread that has had no more processor time than this between two looks has not computed, even on a busy machine. */
    private static final long LITTLE_WORK_NANOS = 2 * SkippingClock.NANOS_PER_MILLI;

    private Map<Waiter, Sample> samples = Map.of();

    private record Sample(long lastWaitNumber, long cpuNanos) {}

    /** {@return a thread that has neither worked nor been in a known wait since the last call} */
    Optional<String> look() {
        Map<Waiter, Sample> earlier = samples;
        samples = new HashMap<>();
        Optional<String> found = Optional.empty();
        for (Waiter waiter : Waiter.all()) {
            if (waiter.presentWait() == null && !waiter.isVirtual) {
                Sample now = new Sample(
                        waiter.lastWaitNumber(),
                        ManagementFactory.getThreadMXBean().getThreadCpuTime(waiter.thread.threadId()));
                samples.put(waiter, now);
                Sample before = earlier.get(waiter);
                if (before != null
                        && before.lastWaitNumber() == now.lastWaitNumber()
                        && now.cpuNanos() - before.cpuNanos() < LITTLE_WORK_NANOS) {
                    found = found.or(() -> describe(waiter.thread));
                }
            }
        }
        return found;
    }

    private static Optional<String> describe(Thread thread) {
        StackTraceElement[] stack = thread.getStackTrace();
        return stack.length > 0
                        && stack[0].isNativeMethod()
                        && !stack[0].getClassName().startsWith("java.lang.")
                ? Optional.of("the thread " + thread.getName() + " has waited in " + stack[0].getClassName() + "."
                        + stack[0].getMethodName())
                : Optional.empty();
    }
}
