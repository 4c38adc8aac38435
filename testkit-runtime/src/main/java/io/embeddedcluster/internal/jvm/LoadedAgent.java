package io.embeddedcluster.internal.jvm;

import java.lang.reflect.Method;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The agent of this JVM. Its classes are on the boot class path, so this class calls them by reflection. Threading: any thread. */
public final class LoadedAgent {
    /** The names of all classes of the agent begin with this text. */
    public static final String PACKAGE = "io.embeddedcluster.internal.agent.";

    private static final String CLASS = PACKAGE + "Agent";
    private final Map<String, Method> methods;

    private LoadedAgent(Class<?> agent) {
        methods = Stream.of(agent.getDeclaredMethods()).collect(Collectors.toMap(Method::getName, method -> method));
    }

    /** {@return the agent, if this JVM has loaded it} It can have refused to start. */
    public static Optional<LoadedAgent> find() {
        try {
            return Optional.of(new LoadedAgent(Class.forName(CLASS, true, null)));
        } catch (ClassNotFoundException hasNoAgent) {
            return Optional.empty();
        }
    }

    /** {@return the agent, if this JVM is a worker} In the JVM of a test, the agent only observes and guards. */
    public static Optional<LoadedAgent> ofWorker() {
        return find().filter(agent -> agent.call("isAttached").equals(Optional.of(false)));
    }

    /** {@return what the agent cannot do on this JDK} */
    public AgentFit fit() {
        return new AgentFit((String) call("againstAgent").orElseThrow(), (String)
                call("againstJumps").orElseThrow());
    }

    /**
     * Shows each call of some methods to a listener, on the calling thread.
     *
     * @param watched each method with the full name of its class
     * @param listener gets the method, its object, and the objects among its first four arguments; must not throw
     * @return a function that ends the watch
     */
    public Runnable watchCalls(Set<String> watched, BiConsumer<String, List<Object>> listener) {
        return (Runnable) call("watchCalls", watched, listener).orElseThrow();
    }

    /** Sees the bounds of calls, on the calling thread. No method may throw. */
    public interface Bounds {
        /** Gets the object of a call, which is null for a static method, and then the arguments. */
        void begins(@Nullable Object[] objects);

        /**
         * Returns the same end, or another result of the call.
         *
         * @param end the exception, the result, or the class {@code void}
         */
        default @Nullable Object ends(@Nullable Object end, boolean isThrown) {
            return end;
        }
    }

    /**
     * Shows the beginning and the end of each call of some methods to a listener.
     *
     * @param watched each method with the full name of its class; it can be static
     * @return a function that ends the watch
     */
    public Runnable watchBounds(Set<String> watched, Bounds listener) {
        Consumer<@Nullable Object[]> atBeginning = listener::begins;
        BiFunction<@Nullable Object, Boolean, @Nullable Object> atEnd = listener::ends;
        return (Runnable) call("watchBounds", watched, atBeginning, atEnd).orElseThrow();
    }

    /** {@return whether the initializer of a class has run} */
    public boolean isInitialized(Class<?> type) {
        return call("isInitialized", type).equals(Optional.of(true));
    }

    /** {@return the present stack, from the watched method on} Only a listener of a watch may call this method. */
    public static List<StackTraceElement> stackOfHookedMethod() {
        return fromHookedMethod(Stream.of(Thread.currentThread().getStackTrace()), StackTraceElement::getClassName)
                .toList();
    }

    /** {@return the watched method} Only a listener of a watch may call this method. */
    public static StackWalker.StackFrame hookedFrame() {
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(stack -> fromHookedMethod(stack, StackWalker.StackFrame::getClassName)
                        .findFirst())
                .orElseThrow();
    }

    private static <T> Stream<T> fromHookedMethod(Stream<T> stack, Function<T, String> className) {
        Predicate<T> isOfAgent = frame -> className.apply(frame).startsWith(PACKAGE);
        return stack.dropWhile(isOfAgent.negate()).dropWhile(isOfAgent);
    }

    /**
     * Lets a function choose the address of each further connection on loopback. Only a worker allows this.
     *
     * @param choice gets the address of each connect, on the connecting thread
     */
    public void chooseAddresses(UnaryOperator<InetSocketAddress> choice) {
        call("chooseAddresses", choice);
    }

    /**
     * Asks a guard before each connect. In the JVM of a test, connections can be older than the agent, so it also asks before each write.
     *
     * @param guard gets the address of the peer, and the socket's own port, which is 0 for a connect; returns why it refuses, and must not throw
     * @return a function that removes the guard
     */
    public Runnable guardConnections(BiFunction<InetSocketAddress, Integer, Optional<String>> guard) {
        return (Runnable) call("guardConnections", guard).orElseThrow();
    }

    Optional<Object> call(String name, Object... arguments) {
        try {
            return Optional.ofNullable(Objects.requireNonNull(methods.get(name)).invoke(null, arguments));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("the agent has failed in " + name, e);
        }
    }
}
