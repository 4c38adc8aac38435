package io.embeddedcluster.internal.jvm;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** The clock of a worker that skips idle time. In any other JVM, these methods do nothing. Threading: any thread. */
public final class SkippedTime {

    private static final Optional<LoadedAgent> AGENT =
            LoadedAgent.find().filter(agent -> agent.call("ownsClock").equals(Optional.of(true)));

    private static final LongSupplier REAL_CLOCK =
            call("realClock").map(LongSupplier.class::cast).orElse(System::nanoTime);
    private static final LongSupplier SKIPPED_CLOCK =
            call("skippedClock").map(LongSupplier.class::cast).orElse(() -> 0);
    private static final Optional<Executor> REAL_TICKS = call("realTicks").map(Executor.class::cast);

    private SkippedTime() {}

    /** {@return whether this JVM has an agent that skips time} */
    public static boolean isOn() {
        return AGENT.isPresent();
    }

    /** {@return {@link System#nanoTime} without the jumps} */
    public static long realNanos() {
        return REAL_CLOCK.getAsLong();
    }

    /** {@return the sum of all jumps so far} */
    public static long skippedNanos() {
        return SKIPPED_CLOCK.getAsLong();
    }

    /** {@return an executor that runs each task after at most 20 ms of real time; empty without an agent} A task must not wait or throw. */
    public static Optional<Executor> realTicks() {
        return REAL_TICKS;
    }

    /** Lets a thread execute a task as soon as its present or next park, sleep or wait on a monitor has ended. A later call replaces the task. */
    public static void afterNextWait(Thread thread, Runnable task) {
        call("afterNextWait", thread, task);
    }

    /** {@return when the last wait of the present thread has begun} Only for a task of {@link #afterNextWait}. */
    public static long waitBeginNanos() {
        return call("waitBeginNanos").map(Long.class::cast).orElseThrow();
    }

    /** {@return whether the last wait of the present thread has lasted until its deadline} Only for a task of {@link #afterNextWait}. */
    public static boolean hasTimedOut() {
        return call("hasTimedOut").map(Boolean.class::cast).orElseThrow();
    }

    /** From now on, these classes read an earlier time on the present thread. */
    public static void hideTime(Set<String> classes, long nanos) {
        call("hideTime", classes, nanos);
    }

    /** Lets all classes read the same time again. */
    public static void showAllTime() {
        call("showAllTime");
    }

    /** {@return a function that says whether the clock has gained little since this call} It says so only after this JVM has had so much time to jump. */
    public static BooleanSupplier failsToJumpFor(Duration time) {
        Pace begin = Pace.sinceStart();
        return () -> realNanos() - begin.realNanos() >= time.toNanos()
                && Pace.sinceStart().minus(begin).isTooSlow(time, isHeldUp());
    }

    private static boolean isHeldUp() {
        return call("isHeldUp").map(Boolean.class::cast).orElse(true);
    }

    /** Forbids jumps while a condition holds, which must not wait or throw. A later call replaces the condition. */
    public static void keepRealTimeWhile(BooleanSupplier condition) {
        call("keepRealTimeWhile", condition);
    }

    /** Sets the least length of a jump. The agent asks before each jump, so the supplier must not wait or throw. */
    public static void jumpAtLeast(LongSupplier nanos) {
        call("jumpAtLeast", nanos);
    }

    /** {@return the thread that moves the clock} */
    public static Optional<Thread> timekeeper() {
        return call("timekeeper").map(Thread.class::cast);
    }

    /** Allows or forbids jumps of the clock. */
    public static void allow(boolean jumps) {
        call("skip", jumps);
    }

    /** Lets the clock jump whatever the present thread does. */
    public static void ignoreThisThread() {
        call("ignoreThisThread");
    }

    /** {@return what has kept the clock from jumping since the last call, or an empty text} */
    public static String takeObstacle() {
        return call("takeObstacle").map(String.class::cast).orElse("");
    }

    /** {@return the servers in other processes that have answered since the last call} */
    public static List<InetSocketAddress> takeOtherServers() {
        return callForSet("takeOtherServers", InetSocketAddress.class);
    }

    /** {@return whether a server in another process has answered since the last call, even an {@link #ownServer}} */
    public static boolean takeOtherClock() {
        return call("takeOtherClock").map(Boolean.class::cast).orElse(false);
    }

    /** {@return the paths of the files that this JVM has both read and written since the last call} */
    public static List<String> takeChangeableFiles() {
        return callForSet("takeChangeableFiles", String.class);
    }

    private static <T> List<T> callForSet(String name, Class<T> type) {
        return call(name).stream()
                .flatMap(all -> ((Set<?>) all).stream())
                .map(type::cast)
                .toList();
    }

    /** Notes that no other JVM uses the server at this port, so that it does not count for {@link #takeOtherServers}. */
    public static void ownServer(int port) {
        call("ownServer", port);
    }

    /**
     * Lets the clock jump as soon as an {@link #ownServer} has answered a link.
     *
     * @param greets whether the server speaks first on a new connection
     * @param expectsBytes must not wait or throw
     * @return a function that forgets the link
     */
    public static Runnable followAnswers(int port, boolean greets, BooleanSupplier expectsBytes) {
        return call("followAnswers", port, greets, expectsBytes)
                .map(Runnable.class::cast)
                .orElse(() -> {});
    }

    private static Optional<Object> call(String name, Object... arguments) {
        return AGENT.flatMap(agent -> agent.call(name, arguments));
    }
}
