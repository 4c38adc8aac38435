package io.embeddedcluster.internal.bridge;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Undoes each run in the databases that outlast it. Only a database of the test's own container is known here.
 *
 * <p>Threading: any thread but an event loop.
 */
public final class LastingDatabases {
    private final Set<Store> stores = ConcurrentHashMap.newKeySet();

    @SuppressWarnings("ThreadLocalUsage") // The bridge has the only instance.
    private final InheritableThreadLocal<Map<Store, Runnable>> ofRun = new InheritableThreadLocal<>();

    private final Set<String> unrestored = new ConcurrentSkipListSet<>();
    private static final int MOST_NAMES = 10;

    private volatile boolean hasOtherLeftovers;

    /** One database server. */
    public interface Store {
        /** {@return a function that brings the present data back} */
        Runnable save();

        /**
         * As {@link #save}, for an application that outlives the restore. The function from {@link #save} stays valid; a store that cannot do so restores nothing.
         * A sequence that hands out blocks of ids keeps its position, because the application still has its block.
         */
        default Runnable saveAgain() {
            return () -> {};
        }
    }

    LastingDatabases() {}

    /** {@return the stores that run at present} */
    public List<Store> stores() {
        return List.copyOf(stores);
    }

    /** {@return a function that removes the store} */
    public Runnable add(Store store) {
        stores.add(store);
        return () -> stores.remove(store);
    }

    /** Notes that a database in the memory of this JVM has outlasted its link. */
    public void noteLeftovers() {
        hasOtherLeftovers = true;
    }

    /** Notes what a run has changed in a store for good, as in {@code table orders of sql-1}. */
    public void noteUnrestored(String name) {
        unrestored.add(name);
    }

    /** {@return the names that this JVM has noted since the last call} */
    public List<String> takeUnrestored() {
        List<String> names = List.copyOf(unrestored);
        names.forEach(unrestored::remove);
        return names;
    }

    /** {@return a sentence with the names of this JVM and of its workers} */
    public Optional<String> remarkOnUnrestored(List<String> ofWorkers) {
        List<String> names = Stream.concat(takeUnrestored().stream(), ofWorkers.stream())
                .distinct()
                .sorted()
                .toList();
        return Optional.of("The testkit could not undo all that a run has changed, so later runs had other data: "
                        + String.join("; ", names.subList(0, Math.min(names.size(), MOST_NAMES)))
                        + (names.size() > MOST_NAMES ? "; and " + (names.size() - MOST_NAMES) + " more." : "."))
                .filter(any -> !names.isEmpty());
    }

    /** {@return whether a run in this JVM can meet the data of earlier tests} */
    public boolean hasLeftovers() {
        return hasOtherLeftovers || !stores.isEmpty();
    }

    /** {@return whether this thread executes a run that will be undone} */
    public boolean isInRun() {
        return ofRun.get() != null;
    }

    /** Saves the stores that have started during the present run. Call this method before a setup that each run repeats. */
    public void saveNewStores() {
        Optional.ofNullable(ofRun.get())
                .ifPresent(saved -> stores.forEach(store -> saved.computeIfAbsent(store, Store::save)));
    }

    /** Closes an application that has started before the runs, as if a run had started it. This method restores no store. */
    public void endAsRun(Runnable closing) {
        ofRun.set(new ConcurrentHashMap<>());
        try {
            closing.run();
        } finally {
            ofRun.remove();
        }
    }

    /** Executes a run, until its application has closed. No other test may run meanwhile. */
    public <T> T undoAfter(Supplier<T> run) {
        Map<Store, Runnable> saved = new ConcurrentHashMap<>();
        ofRun.set(saved);
        try {
            saveNewStores();
            return run.get();
        } finally {
            ofRun.remove();
            saved.keySet().retainAll(stores);
            saved.values().forEach(Runnable::run);
        }
    }
}
