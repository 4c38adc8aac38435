package io.embeddedcluster.internal.agent;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Shows the beginning and the end of the calls of some methods to a listener, which can give a call another result. A method keeps its {@link
 * BoundsHooks} until the JVM ends. Threading: any thread; the listener runs on the calling thread.
 */
public final class WatchedBounds {

    static final WatchedMethods METHODS = new WatchedMethods();

    private static final Map<Listener, Set<String>> LISTENERS = new ConcurrentHashMap<>();

    /** As the parameters of {@link Agent#watchBounds}. */
    record Listener(
            Consumer<@Nullable Object[]> atBeginning, BiFunction<@Nullable Object, Boolean, @Nullable Object> atEnd) {}

    private WatchedBounds() {}

    /** {@return the names of the classes that need new hooks} */
    static Set<String> watch(Set<String> wanted, Listener listener) {
        LISTENERS.put(listener, wanted);
        return METHODS.add(wanted);
    }

    static void stop(Listener listener) {
        LISTENERS.remove(listener);
    }

    /** A watched method calls this hook first, with its object and its arguments. A static method has null as its object. */
    public static void begins(@Nullable Object[] objects, String method) {
        for (Map.Entry<Listener, Set<String>> listener : LISTENERS.entrySet()) {
            if (listener.getValue().contains(method)) {
                listener.getKey().atBeginning().accept(objects);
            }
        }
    }

    /** A watched method returns the result of this hook. */
    public static @Nullable Object returns(@Nullable Object result, String method) {
        return ends(result, false, method);
    }

    /** A watched method that throws returns the result of this hook instead, unless the hook throws the same exception. */
    public static @Nullable Object fails(Throwable thrown, String method) throws Throwable {
        Object result = ends(thrown, true, method);
        if (thrown.equals(result)) {
            throw thrown;
        }
        return result;
    }

    private static @Nullable Object ends(@Nullable Object end, boolean isThrown, String method) {
        Object result = end;
        for (Map.Entry<Listener, Set<String>> listener : LISTENERS.entrySet()) {
            if (listener.getValue().contains(method)) {
                result = listener.getKey().atEnd().apply(result, isThrown);
            }
        }
        return result;
    }
}
