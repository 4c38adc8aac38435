package io.embeddedcluster.internal.fault;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Reports the faults of one cluster that have tested nothing: faults that never fired, and chains of calls that lack their last call.
 * It names them only at the end of a test or of the cluster, because a test can still ask a fault after it has closed the fault.
 *
 * <p>Threading: any thread.
 */
public final class UnfiredFaults {

    /** The stand-alone program has no tests, so its entries stay until it ends. */
    private static final int MOST_ENTRIES = 1_000;

    private static final ThreadLocal<Boolean> IS_OF_TESTKIT = ThreadLocal.withInitial(() -> false);

    /** @param complaint empty if the fault has fired */
    record Entry(Object subject, Thread thread, Supplier<Optional<String>> complaint) {}

    private final List<Entry> entries = new ArrayList<>();
    private boolean isSilent;

    UnfiredFaults() {}

    /** Runs steps in which the testkit itself injects faults on this thread, as a schedule does. Such faults get no line. */
    public static <T> T ignoring(Supplier<T> steps) {
        boolean before = IS_OF_TESTKIT.get();
        IS_OF_TESTKIT.set(true);
        try {
            return steps.get();
        } finally {
            IS_OF_TESTKIT.set(before);
        }
    }

    /** As {@link #ignoring(Supplier)}, for steps without a result. */
    public static void runIgnoring(Runnable steps) {
        boolean unusedResult = ignoring(() -> {
            steps.run();
            return true;
        });
    }

    /** Reports nothing from now on. In a case of an exploration, any fault can keep another fault from firing. */
    public synchronized void silence() {
        isSilent = true;
        entries.clear();
    }

    synchronized void add(Object subject, Supplier<Optional<String>> complaint) {
        if (!isSilent && !IS_OF_TESTKIT.get() && entries.size() < MOST_ENTRIES) {
            entries.add(new Entry(subject, Thread.currentThread(), complaint));
        }
    }

    synchronized void remove(Object subject) {
        entries.removeIf(entry -> entry.subject() == subject);
    }

    /** Forgets some entries, and returns their complaints. */
    List<String> take(Predicate<Entry> isChosen) {
        return snapshot().stream()
                .filter(isChosen)
                .flatMap(entry -> {
                    remove(entry.subject());
                    return entry.complaint().get().stream();
                })
                .toList();
    }

    private synchronized List<Entry> snapshot() {
        return List.copyOf(entries);
    }

    /** Prints a line about a fault that has fired, but has tested nothing. */
    public synchronized void printNow(String line) {
        if (!isSilent) {
            System.err.println(line);
        }
    }

    /** Many tests have no logger, and scripts read the standard output of the stand-alone program. */
    void print(Predicate<Entry> isChosen) {
        take(isChosen).stream().distinct().forEach(System.err::println);
    }
}
