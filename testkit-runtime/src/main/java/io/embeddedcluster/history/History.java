package io.embeddedcluster.history;

import java.util.List;
import java.util.stream.Collectors;

/**
 * What the clients of a cluster have asked, and what they were answered. The nodes record it, so the application needs no change.
 *
 * <p>A history keeps 32 MiB in memory, and the rest in a temporary file until the cluster is closed.
 *
 * <p>Threading: any thread, several at a time.
 */
public interface History {

    /** Records from now on, if the nodes do not record yet. */
    void start();

    /** {@return whether the nodes record} */
    boolean isRecording();

    /** Forgets all operations and effects so far. */
    void clear();

    /**
     * Returns all operations, sorted by their beginning. An operation that has no answer yet has the outcome {@link Outcome#INFO}.
     *
     * @throws IllegalStateException if the operations do not fit into the heap, or if their file could not be written or read
     */
    List<Operation> operations();

    /**
     * Compares the operations with the data of the nodes.
     *
     * @return the findings, the most serious first, including the anomalies of the latest check of each list of effects; at most 1,000 of each name and status.
     *     If JUnit Jupiter runs several tests on one cluster, the findings of earlier tests are left out
     * @throws IllegalStateException if the nodes do not record
     */
    List<Finding> findings();

    /**
     * Fails on every finding, even if the settings of the client allow it. This is stricter than the check of the cluster, which passes, for
     * example, a duplicate of a producer without idempotence.
     *
     * @throws AssertionError if there is a finding; the message has one line for each finding
     * @throws IllegalStateException if the nodes do not record, or have recorded no operation
     */
    default void requireNoFindings() {

        List<Finding> findings = findings();
        if (!findings.isEmpty()) {
            throw new AssertionError(findings.stream().map(Finding::toString).collect(Collectors.joining("\n")));
        }
        if (operations().isEmpty()) {
            throw new IllegalStateException("the check has compared nothing, because the history has no operation"
                    + " (expected: a history that starts before the clients work)");
        }
    }
}
