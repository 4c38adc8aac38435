package io.embeddedcluster.internal.explore;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Undoes each run in the databases that outlast it. Only a database of the test's own container is known here.
 *
 * <p>Threading: any thread but an event loop.
 */
public final class RunData {
    private static final Set<Store> STORES = ConcurrentHashMap.newKeySet();
    private static final InheritableThreadLocal<Map<Store, Runnable>> SAVED = new InheritableThreadLocal<>();

    private static volatile boolean hasOtherLeftovers;

    /** One database server. */
    public interface Store {
        /** {@return a function that brings the present data back} */
        Runnable save();
    }

    private RunData() {}

    /** {@return a function that removes the store} */
    public static Runnable add(Store store) {
        STORES.add(store);
        return () -> STORES.remove(store);
    }

    /** Notes that a database in the memory of this JVM has outlasted its link. */
    public static void noteLeftovers() {
        hasOtherLeftovers = true;
    }

    /** {@return whether a run in this JVM can meet the data of earlier tests} */
    static boolean hasLeftovers() {
        return hasOtherLeftovers || !STORES.isEmpty();
    }

    /** {@return whether this thread executes a run that will be undone} */
    public static boolean isInRun() {
        return SAVED.get() != null;
    }

    /** Saves the stores that have started during the present run. Call this method before a setup that each run repeats. */
    public static void saveNewStores() {
        Optional.ofNullable(SAVED.get())
                .ifPresent(saved -> STORES.forEach(store -> saved.computeIfAbsent(store, Store::save)));
    }

    /** Executes a run, until its application has closed. No other test may run meanwhile. */
    public static <T> T undoAfter(Supplier<T> run) {
        Map<Store, Runnable> saved = new ConcurrentHashMap<>();
        SAVED.set(saved);
        try {
            saveNewStores();
            return run.get();
        } finally {
            SAVED.remove();
            saved.keySet().retainAll(STORES);
            saved.values().forEach(Runnable::run);
        }
    }
}
