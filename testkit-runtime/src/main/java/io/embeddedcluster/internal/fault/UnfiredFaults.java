package io.embeddedcluster.internal.fault;

import io.embeddedcluster.internal.text.Shown;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Knows the faults of one cluster that have tested nothing: faults that never fired, and chains of calls that lack their last call.
 * They fail their test only at its end, because a test can still ask a fault after it has closed the fault.
 *
 * <p>Threading: any thread.
 */
public final class UnfiredFaults {

    /** The stand-alone program has no tests, so its entries stay until it ends. */
    private static final int MOST_ENTRIES = 1_000;

    private static final ThreadLocal<Boolean> IS_OF_TESTKIT = ThreadLocal.withInitial(() -> false);

    /** @param complaint empty if the fault has fired */
    private record Entry(long number, Object subject, Thread thread, Supplier<Optional<String>> complaint) {}

    private final List<Entry> entries = new ArrayList<>();
    private long nextNumber;
    private long firstNumberOfTests;
    private int runningTests;
    private boolean haveTestsOverlapped;
    private boolean isSilent;

    UnfiredFaults() {}

    /** Runs steps in which the testkit itself injects faults on this thread, as a schedule does. Such faults need not fire. */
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

    /** {@return the failure of a test with these complaints; empty without a complaint} */
    public static Optional<AssertionError> failure(Collection<String> complaints) {
        return complaints.isEmpty() ? Optional.empty() : Optional.of(new AssertionError(String.join("\n", complaints)));
    }

    /** Reports nothing from now on. In a case of an exploration, any fault can keep another fault from firing. */
    public synchronized void silence() {
        isSilent = true;
        entries.clear();
    }

    synchronized void add(Object subject, Supplier<Optional<String>> complaint) {
        if (!isSilent && !IS_OF_TESTKIT.get() && entries.size() < MOST_ENTRIES) {
            entries.add(new Entry(nextNumber++, subject, Thread.currentThread(), complaint));
        }
    }

    @SuppressWarnings("ReferenceEquality") // only the same object counts
    synchronized void remove(Object subject) {
        entries.removeIf(entry -> entry.subject() == subject);
    }

    /** Counts one more test that uses the cluster. Older faults, such as those of a {@code @BeforeAll} method, do not belong to it. */
    public synchronized void testBegins() {
        haveTestsOverlapped = runningTests > 0;
        if (runningTests++ == 0) {
            firstNumberOfTests = nextNumber;
        }
    }

    /** Counts one test less, and takes its complaints. If tests have overlapped, only the faults of this thread belong to the test. */
    public List<String> testEnds() {
        long firstNumber;
        boolean isAlone;
        synchronized (this) {
            runningTests--;
            firstNumber = firstNumberOfTests;
            isAlone = !haveTestsOverlapped;
        }
        return take(entry -> entry.number() >= firstNumber && (isAlone || isOfThisThread(entry)));
    }

    /** Takes the complaints about the faults that this thread has injected. */
    public List<String> takeOfThisThread() {
        return take(UnfiredFaults::isOfThisThread);
    }

    private static boolean isOfThisThread(Entry entry) {
        return entry.thread().equals(Thread.currentThread());
    }

    // Reference faults-by-name#faults-by-name: If a script of a [stand-alone program](programs.md) injects a fault that
    // never fires, the program prints a line on the standard error stream when it ends. With `--fail-on-error`, it
    // exits with 1. If the fault need not fire, let the script send the command `faults`, which asks how often each
    // fault has fired. The program then does not complain. In Java, `timesFired()` has the same effect.
    /** Takes all complaints, unless a test runs: its end takes them, and knows whether the test has failed already. */
    public List<String> takeUnlessTestRuns() {
        synchronized (this) {
            if (runningTests > 0) {
                return List.of();
            }
        }
        return take(entry -> true);
    }

    /** Forgets some entries, and returns their complaints. A fault may ask its node, so this method holds no lock meanwhile. */
    private List<String> take(Predicate<Entry> isChosen) {
        List<Entry> chosen;
        synchronized (this) {
            chosen = entries.stream().filter(isChosen).toList();
            entries.removeIf(isChosen);
        }
        return chosen.stream()
                .flatMap(entry -> entry.complaint().get().stream())
                .map(Shown::text)
                .distinct()
                .toList();
    }

    /** Prints a line about a fault that has fired, but has tested nothing. Many tests have no logger. */
    public synchronized void printNow(String line) {
        if (!isSilent) {
            System.err.println(Shown.line(line));
        }
    }
}
