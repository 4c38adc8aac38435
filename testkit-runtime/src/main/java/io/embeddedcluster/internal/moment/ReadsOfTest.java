package io.embeddedcluster.internal.moment;

import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.catalog.SystemAdapter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the reads with which only the test looks at a store, although the test shares its connections with the application. A fault at such a read
 * would fail the test, and say nothing about the application.
 *
 * <p>Threading: created on the thread of the test; then one thread at a time.
 */
final class ReadsOfTest {
    /** A look at the stacks of all threads takes about a millisecond. Later reads count as reads of the application. */
    private static final int MOST_LOOKS = 200;

    private final TestStack test = new TestStack();
    private final Map<List<String>, Boolean> byName = new HashMap<>();
    private int lookCount;

    void add(Occurrence occurrence) {
        SystemAdapter adapter = occurrence.member().adapter();
        if (occurrence.role() == RequestRole.READS
                && occurrence.side() == FaultType.Side.BEFORE
                && occurrence.instance().isEmpty()
                && adapter.hasBlockingReads()) {
            List<String> name = occurrence.stepNames();
            if (lookCount >= MOST_LOOKS) {
                byName.remove(name);
            } else if (byName.getOrDefault(name, true)) {
                lookCount++;
                byName.put(name, test.callsFromItsClass(adapter.libraryPackages()));
            }
        }
    }

    boolean have(Occurrence occurrence) {
        return occurrence.instance().isEmpty() && byName.getOrDefault(occurrence.stepNames(), false);
    }
}
