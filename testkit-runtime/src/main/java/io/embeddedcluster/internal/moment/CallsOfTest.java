package io.embeddedcluster.internal.moment;

import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.source.TestCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Finds the calls with which only the test fills or reads a database, although the test shares its connections with the application. A fault at such a
 * call would fail the test, and say nothing about the application.
 *
 * <p>Threading: created on the thread of the test; then one thread at a time.
 */
final class CallsOfTest {
    /** A look at the stacks of all threads takes about a millisecond. Later calls count as calls of the application. */
    private static final int MOST_LOOKS = 200;

    private final TestStack test = new TestStack();
    private final Predicate<String> isOfApplication;
    private final Map<List<String>, Boolean> byName = new HashMap<>();
    private int lookCount;

    /** Until the first message, a write of the test prepares its data. Later, the test can do the work of the application itself. */
    private boolean hasMessage;

    CallsOfTest(Optional<TestCode> code) {
        isOfApplication =
                name -> code.filter(known -> known.isOfMainSources(name)).isPresent();
    }

    void add(Occurrence occurrence) {
        hasMessage |= occurrence.isReceipt() || occurrence.role() == RequestRole.SENDS;
        if (occurrence.side() == FaultType.Side.BEFORE
                && occurrence.instance().isEmpty()
                && occurrence.member().adapter().hasBlockingCalls()) {
            List<String> name = occurrence.stepNames();
            if (lookCount >= MOST_LOOKS) {
                byName.remove(name);
            } else if (byName.getOrDefault(name, true)) {
                lookCount++;
                byName.put(name, isOfTest(occurrence));
            }
        }
    }

    private boolean isOfTest(Occurrence call) {
        List<String> packages = call.member().adapter().libraryPackages();
        if (test.callsOnItsThread(packages)) {
            return test.reaches(frame -> TestStack.isIn(packages, frame), isOfApplication)
                    && (call.role() == RequestRole.READS
                            || (!hasMessage && call.member().engine().isAutomatic()));
        }
        return call.role() == RequestRole.READS && test.callsFromItsClass(packages);
    }

    boolean have(Occurrence occurrence) {
        return occurrence.instance().isEmpty() && byName.getOrDefault(occurrence.stepNames(), false);
    }
}
