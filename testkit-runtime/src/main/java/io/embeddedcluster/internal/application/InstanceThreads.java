package io.embeddedcluster.internal.application;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The threads of one start of an instance. A thread joins the group of the thread that creates it. Threading: any thread. */
final class InstanceThreads extends ThreadGroup {

    /** These threads serve the whole JVM. Logback's writer ends at an interrupt, and all threads that log would then wait for ever. */
    private static final List<String> SHARED = List.of("embedded-cluster", "AsyncAppender-Worker");

    /**
     * The I/O threads of kafka-clients and JeroMQ end only when their client is closed. They never clear an interrupt, so their selector would return at
     * once for ever.
     */
    private static final List<String> SPINNING_AFTER_INTERRUPT = List.of(
            "kafka-producer-network-thread",
            "kafka-admin-client-thread",
            "consumer_background_thread",
            "iothread-",
            "reaper-");

    /** The JVM can keep a group for ever, so this field must not keep the world after the end of the instance. */
    private volatile @Nullable BiConsumer<Thread, Throwable> whenDied;

    InstanceThreads(String instance, BiConsumer<Thread, Throwable> whenDied) {
        super(instance);
        this.whenDied = whenDied;
    }

    /** Runs a task on a new thread of this group. */
    <T> CompletableFuture<T> run(String what, Callable<T> task) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Thread thread = new Thread(
                this,
                () -> {
                    try {
                        result.complete(task.call());
                    } catch (Throwable problem) {
                        result.completeExceptionally(problem);
                    }
                },
                nameOf(what));
        thread.setDaemon(true);
        thread.start();
        return result;
    }

    private String nameOf(String task) {
        return getName() + "-" + task;
    }

    /** From now on, the death of a thread is no failure, because the instance ends. */
    void ignoreDeaths() {
        whenDied = null;
    }

    /** A shared thread of this group can run a task of a dead instance. */
    @Override
    public void uncaughtException(Thread thread, Throwable problem) {
        Optional.ofNullable(whenDied)
                .filter(report -> !(problem instanceof Gate.InstanceKilledError)
                        && !isTaskOfPool(problem)
                        && !hasSuccessor(thread))
                .ifPresent(report -> report.accept(thread, problem));
    }

    /** A pool of the JDK replaces each thread that a task has ended, whatever the names of its threads are. */
    private static boolean isTaskOfPool(Throwable problem) {
        return Stream.of(problem.getStackTrace())
                .anyMatch(frame -> frame.getClassName().equals(ThreadPoolExecutor.class.getName()));
    }

    /** Other pools and Kafka Streams start a new thread before they let a thread die. The names of both threads differ only in a number. */
    private boolean hasSuccessor(Thread dying) {
        String kind = dying.getName().replaceAll("\\d+$", "");
        return !kind.equals("Thread-")
                && threads()
                        .anyMatch(
                                other -> !other.equals(dying) && other.getName().matches(Pattern.quote(kind) + "\\d+"));
    }

    private Stream<Thread> threads() {
        Thread[] threads = new Thread[2 * activeCount() + 1];
        return Arrays.stream(threads, 0, enumerate(threads));
    }

    /** Interrupts the threads of a task of {@link #run}. Returns whether the task has a thread. */
    boolean interruptTask(String task) {
        List<Thread> ofTask = threads()
                .filter(thread -> thread.getName().equals(nameOf(task)))
                .toList();
        ofTask.forEach(Thread::interrupt);
        return !ofTask.isEmpty();
    }

    /** Interrupts the instance's own threads, except the threads of one task, and the threads that an interrupt only harms. Returns whether it has found any. */
    boolean interruptBeside(String task) {
        List<Thread> found =
                ownBeside(task).filter(thread -> !isIoThread(thread)).toList();
        found.forEach(Thread::interrupt);
        return !found.isEmpty();
    }

    /** {@return whether a client is open whose thread no interrupt can end} */
    boolean hasIoThread() {
        return own().anyMatch(InstanceThreads::isIoThread);
    }

    private static boolean isIoThread(Thread thread) {
        return SPINNING_AFTER_INTERRUPT.stream().anyMatch(thread.getName()::startsWith);
    }

    /** {@return whether the instance has an own thread that does not run this task} */
    boolean hasThreadBeside(String task) {
        return ownBeside(task).findAny().isPresent();
    }

    boolean hasThread(String name) {
        return own().anyMatch(thread -> thread.getName().equals(name));
    }

    /** {@return the present frames of the instance's own threads} */
    Stream<StackTraceElement> ownFrames() {
        return own().flatMap(thread -> Stream.of(thread.getStackTrace()));
    }

    private Stream<Thread> ownBeside(String task) {
        return own().filter(thread -> !thread.getName().equals(nameOf(task)));
    }

    /** Leaves out the shared threads that the instance happened to start. */
    private Stream<Thread> own() {
        return threads()
                .filter(thread -> !(thread instanceof ForkJoinWorkerThread)
                        && SHARED.stream().noneMatch(thread.getName()::startsWith));
    }
}
