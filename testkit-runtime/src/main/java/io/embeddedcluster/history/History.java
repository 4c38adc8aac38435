package io.embeddedcluster.history;

import java.util.List;
import java.util.stream.Collectors;

/**
 * What the clients of a cluster have asked, and what they were answered. The nodes record it, so the application needs no change.
 *
 * <p>A history keeps 32 MiB in memory, and the rest in a temporary file until the cluster is closed.
 *
 * <p>Recording slows clients down by a few percent. A real Kafka or Redis records no history. A history has these
 * limits:
 *
 * <ul>
 *   <li>It records a reply when the reply leaves the server, even if a network fault then loses it. So a record that
 *       the history shows as fetched may never reach the application.
 *   <li>For ZooKeeper and Redis, it keeps only the first 120 bytes of each path, key and value.
 *   <li>For ZooKeeper, it does not record connects, pings, watch events, credentials, ACLs, or the sessions of Kafka's
 *       brokers.
 * </ul>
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
     * <p>Give each Kafka consumer its own {@code client.id}. A fetch request does not name its consumer group, so the
     * history can distinguish consumers only by this id. The consumers of librdkafka share one id by default. If
     * consumers share an id, the history misses records that a consumer skips, and mistakes when a partition moves from
     * one consumer to another.
     *
     * <p>If the committed offset of a consumer group vanishes, this is no finding, because Kafka lets offsets expire.
     * If your application sends the same record twice, the history usually takes it for two records. It reports a
     * duplicate only if the broker has answered the first send with an error, or not at all.
     *
     * <p>The report of a failed test shows findings too. If the test has several systems, the report begins with the
     * earliest finding of each system. If your failed assertion quotes a name, such as {@code "order-7"}, a finding
     * about this name takes the place of the earliest finding.
     *
     * @return the findings, the most serious first, including the anomalies of the latest check of each list of
     *     effects; at least the first 100 and at most 1,000 of each name and status, until {@link #clear}.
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
