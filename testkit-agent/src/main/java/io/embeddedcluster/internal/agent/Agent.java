package io.embeddedcluster.internal.agent;

import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Installs the agent, and takes the orders of the runtime, which calls these methods by reflection. Threading: any thread. */
public final class Agent {

    private static final Timekeeper TIMEKEEPER = new Timekeeper();

    private static volatile @Nullable Instrumentation instrumentation;
    private static volatile boolean ownsClock;
    private static volatile boolean isAttached;
    private static volatile String againstAgent = "the agent has not started";
    private static volatile String againstJumps = "";

    private Agent() {}

    /**
     * The JVM calls this method before {@code main}. The clock does not jump until {@link #skip} allows it. On a JDK that it does not know, the
     * agent does less and prints nothing: see {@link #againstAgent} and {@link #againstJumps}.
     *
     * @param options {@code calls} leaves the clock as it is, and serves only {@link #watchCalls}, {@link #guardConnections} and {@link #chooseAddresses}
     */
    public static void premain(String options, Instrumentation jvm) throws UnmodifiableClassException {
        JdkFit jdk = JdkFit.ofThisJvm();
        String misfit = jdk.againstAgent();
        if (!misfit.isEmpty()) {
            againstAgent = misfit;
            return;
        }
        Set<Module> agent = Set.of(Agent.class.getModule());
        jvm.redefineModule(
                Object.class.getModule(),
                agent,
                Map.of("jdk.internal.misc", agent),
                Map.of("java.lang", agent, "java.io", agent, "sun.nio.ch", agent),
                Set.of(),
                Map.of());
        if (!"calls".equals(options)) {
            againstJumps = link(jdk);
            ownsClock = againstJumps.isEmpty();
        }
        if (ownsClock) {
            StoppedWaits.clear();
            Set<String> unusedIsLoadedNow = ChangeableFiles.take();
            Waiter.register(Thread.currentThread());
            TIMEKEEPER.start();
        }
        new Rewriter(TIMEKEEPER, ownsClock).install(jvm);
        instrumentation = jvm;
        againstAgent = "";
    }

    // Reference operating-systems#the-agent-in-the-jvm-of-the-test: An exploration loads the agent into the JVM of your
    // test if it cannot use [extra JVMs](exploration.md#slower-modes), or if it [repeats the run of a bug for its
    // report](exploration.md#the-run-that-shows-a-bug).
    // Reference operating-systems#the-agent-in-the-jvm-of-the-test: An ordinary test loads the agent if it injects a
    // fault that depends on the calling thread or method. These faults are
    // [`late-input`](faults-by-name.md#late-input), [`stall-thread`](faults-by-name.md#long-faults) at a request, and
    // any fault at [a request from one named method](faults-by-name.md#moments), such as `UPDATE jobs in Worker.book`.
    // Reference operating-systems#the-agent-in-the-jvm-of-the-test: In the JVM of your test, the agent does not change
    // the clock. It stays loaded until the JVM ends.
    // Reference operating-systems#the-agent-in-the-jvm-of-the-test: When the testkit loads its agent, the JVM prints a
    // warning, which the option `-XX:+EnableDynamicAgentLoading` turns off. The JVM can also print a warning about
    // class data sharing.
    /** The JVM of a test calls this method before it repeats a test itself. There the agent serves only {@link #watchCalls} and {@link #guardConnections}. */
    public static void agentmain(String options, Instrumentation jvm) throws UnmodifiableClassException {
        isAttached = true;
        premain("calls", jvm);
    }

    /** {@return whether the agent has come through {@link #agentmain}} */
    public static boolean isAttached() {
        return isAttached;
    }

    /** {@return why the clock must not jump; empty if it may} */
    private static String link(JdkFit jdk) {
        try {
            JdkInternals.link();
            return jdk.againstJumps();
        } catch (LinkageError lacksPart) {
            return jdk.misfit(String.valueOf(lacksPart.getMessage()));
        }
    }

    /** {@return why the agent has not started, so that no other method works; empty if it has} */
    public static String againstAgent() {
        return againstAgent;
    }

    /** {@return why the agent does not own the clock, although its options ask for it; can be empty} */
    public static String againstJumps() {
        return againstJumps;
    }

    /** {@return whether the clock can jump} */
    public static boolean ownsClock() {
        return ownsClock;
    }

    /**
     * Shows each call of some instance methods to a listener.
     *
     * @param methods each with the full name of its class; a name stands for all overloads
     * @param listener gets the method, its object, and the objects among its first four arguments; must not throw
     * @return a function that ends the watch
     */
    public static Runnable watchCalls(Set<String> methods, BiConsumer<String, List<Object>> listener)
            throws UnmodifiableClassException {
        addHooks(WatchedCalls.watch(methods, listener));
        return () -> WatchedCalls.stop(listener);
    }

    /**
     * Shows the beginning and the end of each call of some methods to two listeners, which must not throw.
     *
     * @param methods as in {@link #watchCalls}; they can be static
     * @param atBeginning gets the object and the arguments of the call
     * @param atEnd gets the result or the exception, and whether the call has thrown it; returns the same object, or another result
     * @return a function that ends the watch
     */
    public static Runnable watchBounds(
            Set<String> methods,
            Consumer<@Nullable Object[]> atBeginning,
            BiFunction<@Nullable Object, Boolean, @Nullable Object> atEnd)
            throws UnmodifiableClassException {
        WatchedBounds.Listener listener = new WatchedBounds.Listener(atBeginning, atEnd);
        addHooks(WatchedBounds.watch(methods, listener));
        return () -> WatchedBounds.stop(listener);
    }

    /** {@return whether the initializer of a class has run} Only an inner class of the JDK can answer without running it. */
    public static boolean isInitialized(Class<?> type) throws ReflectiveOperationException {
        Class<?> unsafe = Class.forName("jdk.internal.misc.Unsafe");
        return unsafe.getMethod("shouldBeInitialized", Class.class)
                .invoke(unsafe.getMethod("getUnsafe").invoke(null), type)
                .equals(false);
    }

    private static void addHooks(Set<String> classes) throws UnmodifiableClassException {
        Instrumentation jvm = Objects.requireNonNull(instrumentation);
        if (!classes.isEmpty()) {
            jvm.retransformClasses(Stream.<Class<?>>of(jvm.getAllLoadedClasses())
                    .filter(loaded -> classes.contains(loaded.getName()))
                    .toArray(Class<?>[]::new));
        }
    }

    /**
     * Lets a function choose the address of each further connection on loopback.
     *
     * @param choice gets the address of each connect, on the connecting thread
     * @throws IllegalStateException in the JVM of a test, in which the agent changes no address
     */
    public static void chooseAddresses(UnaryOperator<InetSocketAddress> choice)
            throws ClassNotFoundException, UnmodifiableClassException {
        if (isAttached) {
            throw new IllegalStateException("only a worker may redirect a connection");
        }
        Detours.use(choice);
        Objects.requireNonNull(instrumentation).retransformClasses(Class.forName(Detours.NET.replace('/', '.')));
    }

    /**
     * Asks a guard before each connect. An attached agent has missed the earlier connects, so it also asks before each write.
     *
     * @param guard gets the address of the peer, and the socket's own port, which is 0 for a connect; returns why it refuses, and must not throw
     * @return a function that removes the guard
     * @throws IllegalStateException if the hook does not fit this JDK
     */
    public static synchronized Runnable guardConnections(BiFunction<InetSocketAddress, Integer, Optional<String>> guard)
            throws ClassNotFoundException, UnmodifiableClassException {
        if (Fence.use(isAttached)) {
            Instrumentation jvm = Objects.requireNonNull(instrumentation);
            Class<?> unusedIsLoadedNow = Class.forName(Detours.NET.replace('/', '.'));
            jvm.retransformClasses(Stream.<Class<?>>of(jvm.getAllLoadedClasses())
                    .filter(loaded -> Fence.concerns(loaded.getName().replace('.', '/')))
                    .toArray(Class<?>[]::new));
        }
        if (!Fence.seesConnects()) {
            throw new IllegalStateException(JdkFit.ofThisJvm().misfit("sun.nio.ch.Net.connect"));
        }
        Fence.GUARDS.add(guard);
        return () -> Fence.GUARDS.remove(guard);
    }

    /** Allows or forbids jumps of the clock. */
    public static void skip(boolean isAllowed) {
        TIMEKEEPER.allow(isAllowed);
    }

    /** Forbids jumps while a condition holds, which must not wait or throw. A later call replaces the condition. */
    public static void keepRealTimeWhile(BooleanSupplier condition) {
        TIMEKEEPER.keepRealTimeWhile(condition);
    }

    /** Sets the least length of a jump. The timekeeper asks before each jump, so the supplier must not wait or throw. */
    public static void jumpAtLeast(LongSupplier nanos) {
        TIMEKEEPER.jumpAtLeast(nanos);
    }

    /** {@return the agent's own thread} */
    public static Thread timekeeper() {
        return TIMEKEEPER.thread;
    }

    /** Lets the clock jump whatever the present thread does. The waits of this thread then last their real time. */
    public static void ignoreThisThread() {
        Waiter.forget(Thread.currentThread());
    }

    /** Lets a thread execute a task as soon as its present or next park, sleep or wait on a monitor has ended. An idle task takes the order back. */
    public static void afterNextWait(Thread thread, Runnable task) {
        Waiter waiter = Waiter.of(thread);
        if (waiter != null) {
            waiter.afterWait = task;
        }
    }

    /** {@return when the last wait of the present thread has begun} */
    public static long waitBeginNanos() {
        return Objects.requireNonNull(Waiter.of(Thread.currentThread())).waitBeginNanos;
    }

    /** {@return whether the last wait of the present thread has lasted until its deadline} */
    public static boolean hasTimedOut() {
        return Objects.requireNonNull(Waiter.of(Thread.currentThread())).hasTimedOut;
    }

    /** Hides some time from these classes, on the present thread. */
    public static void hideTime(Set<String> classes, long nanos) {
        StoppedWaits.add(classes, nanos);
    }

    /** Lets all classes read the same time again. */
    public static void showAllTime() {
        StoppedWaits.clear();
    }

    /** {@return {@link System#nanoTime} without the jumps} */
    public static LongSupplier realClock() {
        return System::nanoTime;
    }

    /** {@return the sum of all jumps, in nanoseconds} */
    public static LongSupplier skippedClock() {
        return () -> SkippingClock.adjust(0);
    }

    /** {@return an executor that runs each task after at most 20 ms of real time, and never during a jump} A task must not wait or throw. */
    public static Executor realTicks() {
        return TIMEKEEPER::runAtNextTick;
    }

    /** {@return what has kept the clock from jumping since the last call, or an empty text} */
    public static String takeObstacle() {
        return TIMEKEEPER.takeObstacle();
    }

    /** {@return whether more processor time would not let the clock jump} */
    public static boolean isHeldUp() {
        return TIMEKEEPER.isHeldUp();
    }

    /** {@return the servers in other processes that have answered since the last call} */
    public static Set<InetSocketAddress> takeOtherServers() {
        return Endpoint.takeOtherServers();
    }

    /** {@return whether a server in another process has answered since the last call, even an {@link #ownServer}} */
    public static boolean takeOtherClock() {
        return Endpoint.HAS_OTHER_CLOCK.getAndSet(false);
    }

    /** {@return the paths of the files that this JVM has both read and written since the last call} */
    public static Set<String> takeChangeableFiles() {
        return ChangeableFiles.take();
    }

    /** Notes that no other JVM uses the server at this port, so that it does not count for {@link #takeOtherServers}. */
    public static void ownServer(int port) {
        Endpoint.OWN_SERVERS.add(port);
    }

    /**
     * Lets the clock jump as soon as an {@link #ownServer} has answered a link.
     *
     * @param greets whether the server speaks first on a new connection
     * @param expectsBytes must not wait or throw
     * @return a function that forgets the link
     */
    public static Runnable followAnswers(int port, boolean greets, BooleanSupplier expectsBytes) {
        Endpoint.Reader reader = new Endpoint.Reader(port, greets, expectsBytes);
        Endpoint.READERS.add(reader);
        return () -> Endpoint.READERS.remove(reader);
    }
}
