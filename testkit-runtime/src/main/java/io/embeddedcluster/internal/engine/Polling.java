package io.embeddedcluster.internal.engine;

import io.embeddedcluster.internal.host.UnpausedTime;
import io.embeddedcluster.internal.journal.Wakeups;
import io.embeddedcluster.internal.jvm.SkippedTime;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongBiFunction;

/**
 * Waits in {@link UnpausedTime} until a condition is true. The waiting thread itself evaluates the condition: at once, a millisecond after each event of
 * {@link Wakeups}, and after a pause without events. No pause lasts beyond the deadline.
 * With skipped time, each wake-up costs processor time, and idle time costs nothing. So the events lead, and not the pauses.
 *
 * <p>Threading: any thread but an event loop.
 */
public final class Polling {

    /** A wait also pauses so long after an event. So many events cause one question, and the change that an event announces is complete. */
    private static final long SHORTEST_PAUSE_NANOS = Duration.ofMillis(1).toNanos();

    /**
     * With skipped time, a longer pause costs nothing, but each question does. Elsewhere the pause must not grow, because a condition can do one step
     * of the test's work in each call.
     */
    private static final long LONGEST_PAUSE_NANOS =
            SkippedTime.isOn() ? Duration.ofMillis(250).toNanos() : SHORTEST_PAUSE_NANOS;

    /** A change without an event prolongs a wait by at most one part in so many. */
    private static final int WAIT_PER_PAUSE = 16;

    private Polling() {}

    /**
     * Returns whether the condition became true in time. The pause is 1 ms. In a worker, it is a sixteenth of the time waited, from 1 ms to 250 ms. If the
     * condition throws an exception, the wait ends with this exception.
     *
     * @param what the condition in words, as in {@code "all brokers are registered"}
     * @throws EngineException if the thread is interrupted before the condition is true; the message has {@code what}, and the thread stays
     *     interrupted
     */
    public static boolean await(String what, Duration timeout, BooleanSupplier condition) {
        return ask(what, timeout, condition::getAsBoolean, Boolean::booleanValue);
    }

    /** As {@link #await}, but the pause stays at 1 ms in a worker too. This is for the start of a cluster, whose steps can end without an event. */
    public static boolean awaitEagerly(String what, Duration timeout, BooleanSupplier condition) {
        return repeat(what, timeout, condition::getAsBoolean, Boolean::booleanValue, (answer, waitedNanos) -> 0);
    }

    /**
     * As {@link #await}, for a condition that only time or an event can make true.
     *
     * @param timeLeft how long the condition stays false if no event comes; zero or negative if the condition is true
     */
    public static boolean awaitCountdown(String what, Duration timeout, Supplier<Duration> timeLeft) {
        return repeat(what, timeout, () -> timeLeft.get().toNanos(), left -> left <= 0, (left, waitedNanos) -> left)
                <= 0;
    }

    /** Returns whether one of the futures has completed in time, normally or not. Events do not wake this wait. It throws as {@link #await} does. */
    public static boolean awaitAny(String what, Duration timeout, CompletableFuture<?>... futures) {
        CountDownLatch done = new CountDownLatch(1);
        CompletableFuture<?> unusedResult =
                CompletableFuture.anyOf(futures).whenComplete((result, problem) -> done.countDown());
        return awaitOpen(what, timeout, done);
    }

    /** As {@link #awaitAny}, for a latch. */
    public static boolean awaitOpen(String what, Duration timeout, CountDownLatch latch) {
        long deadlineNanos = nowNanos() + timeout.toNanos();
        while (latch.getCount() > 0
                && !awaitLatch(what, latch, UnpausedTime.nanosToBlock(deadlineNanos - nowNanos()))) {
            if (deadlineNanos - nowNanos() <= 0) {
                return false;
            }
        }
        return true;
    }

    /**
     * Repeats a question until the answer is good, as {@link #await} repeats a condition. Returns the last answer, even if it is not good.
     *
     * @param what as for {@link #await}
     */
    public static <T> T ask(String what, Duration timeout, Supplier<T> question, Predicate<T> isGood) {
        return repeat(what, timeout, question, isGood, (answer, waitedNanos) -> pauseNanos(waitedNanos));
    }

    /** As {@link #ask}, for an expensive question: the pause is fixed, and events do not shorten it. */
    public static <T> T askEvery(
            Duration pause, String what, Duration timeout, Supplier<T> question, Predicate<T> isGood) {
        long deadlineNanos = nowNanos() + timeout.toNanos();
        T answer = question.get();
        while (!isGood.test(answer) && deadlineNanos - nowNanos() > 0) {
            sleep(what, Math.min(pause.toNanos(), deadlineNanos - nowNanos()));
            answer = question.get();
        }
        return answer;
    }

    private static long pauseNanos(long waitedNanos) {
        return Math.min(waitedNanos / WAIT_PER_PAUSE, LONGEST_PAUSE_NANOS);
    }

    /** A pause counts from the start of its question, so a question that waits itself, such as the poll of a consumer, is not slowed down. */
    private static <T> T repeat(
            String what, Duration timeout, Supplier<T> question, Predicate<T> isGood, ToLongBiFunction<T, Long> pause) {
        long startNanos = nowNanos();
        long deadlineNanos = startNanos + timeout.toNanos();
        while (true) {
            CountDownLatch event = Wakeups.next();
            long askedNanos = nowNanos();
            T answer = question.get();
            if (isGood.test(answer) || deadlineNanos - nowNanos() <= 0) {
                return answer;
            }
            long pauseNanos = Math.min(pause.applyAsLong(answer, askedNanos - startNanos), deadlineNanos - askedNanos);
            long restNanos = askedNanos + pauseNanos - nowNanos();
            if (restNanos <= SHORTEST_PAUSE_NANOS || awaitLatch(what, event, UnpausedTime.nanosToBlock(restNanos))) {
                sleep(what, Math.min(SHORTEST_PAUSE_NANOS, deadlineNanos - nowNanos()));
            }
        }
    }

    /** A worker prolongs a wait by showing an earlier time to the classes on its stack. So this class must read the clock itself. */
    private static long nowNanos() {
        return System.nanoTime() - UnpausedTime.pausedNanos();
    }

    private static void sleep(String what, long nanos) {
        boolean unusedIsOpen = awaitLatch(what, new CountDownLatch(1), nanos);
    }

    private static boolean awaitLatch(String what, CountDownLatch latch, long nanos) {
        try {
            return latch.await(nanos, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new EngineException("interrupted while waiting until " + what, e);
        }
    }
}
