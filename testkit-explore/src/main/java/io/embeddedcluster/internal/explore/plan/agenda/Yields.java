package io.embeddedcluster.internal.explore.plan.agenda;

import static java.util.Map.entry;

import java.util.Map;

/**
 * How many known bugs each fault has shown first. The table lacks the faults with only one bug, because the corpus has an entry for nearly each fault.
 *
 * <p>The sources are 110 finds of {@code corpus-finds.txt}, the three bugs of {@code verification/public-projects.md}, and 14 finds in the first set of
 * the first try in {@code verification/corpus.md}. The second set has not served as a source.
 */
final class Yields {

    private static final Map<String, Integer> BUG_COUNTS = Map.ofEntries(
            entry("kill-instance-before", 19),
            entry("lose-answer", 17),
            entry("refuse-records", 8),
            entry("lose-request", 7),
            entry("pause-instance-before", 7),
            entry("expel-member", 5),
            entry("nack", 5),
            entry("outage", 3),
            entry("add-member", 2),
            entry("kill-instance-after", 2),
            entry("lose-data", 2),
            entry("lose-master", 2),
            entry("lose-memory", 2),
            entry("lose-message", 2),
            entry("restart-instances", 2),
            entry("restart-server-late", 2),
            entry("stall-thread", 2),
            entry("time-out-transaction", 2),
            entry("very-late-answer", 2));

    private Yields() {}

    /** {@return how much more a fault promises than a fault without known bugs} The corpus favours some faults, so the factor grows slowly. */
    static double of(String fault) {
        return Math.sqrt(BUG_COUNTS.getOrDefault(fault, 1));
    }
}
