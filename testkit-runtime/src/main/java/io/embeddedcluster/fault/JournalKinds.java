package io.embeddedcluster.fault;

import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** All kinds of journal entries. */
final class JournalKinds {

    private static final SortedSet<String> ALL =
            new TreeSet<>(List.of("""
            access-refused acl-created acl-deleted
            append-failed batch-refused broker-id-taken broker-registered broker-serving broker-stopped
            broker-stopping check-timed-out client-closed client-held client-refused client-reset connection-closed
            connection-refused connection-reset container-expired controller-elected controller-resigned
            coordinator-began defect disk-sync-failed fault fault-fired fetcher-disconnected follower-append-refused
            follower-began group-rebalanced heal isr-changed kill leader-began leader-elected leader-ended
            leader-lost leadership-listener-failed log-cleaned log-deleted log-kept log-not-cleaned log-recovered
            log-restarted log-set-aside log-truncated malformed-request member-expelled member-left observer-failed
            offset-lookup-failed old-segments-deleted pause power-loss process-ended quorum-not-serving quorum-read-only
            quorum-remark quorum-serving raft-disk-failed raft-election-started raft-leader-elected raft-leader-left
            raft-leader-lost-majority raft-leadership-kept raft-leadership-offered raft-leadership-transfer
            raft-log-tail-cut raft-message-dropped raft-reconfiguration raft-snapshot-installed raft-snapshot-sent
            raft-snapshot-taken replicas-changed request-refused reset response-too-long resume sasl-failed
            scheduled-fault
            session-disconnect session-expire session-expired session-move shutdown shutdown-interrupted
            shutdown-timed-out start start-failed stopped tls-refused topic-created topic-deleted topic-not-created transaction-aborted
            token-not-issued token-refused
            user-added user-credential-changed
            user-password-changed user-removed vanish weak-producer wipe zk-connection-lost zk-session-expired
            znode-malformed znode-refused
            client-throttled quota-removed quota-set
            """.strip().split("\\s+")));

    private JournalKinds() {}

    /** @throws IllegalArgumentException if the journal has no such kind */
    static void require(String kind) {
        if (!ALL.contains(kind)) {
            throw new IllegalArgumentException("kind: " + kind + " (expected: one of " + String.join(", ", ALL) + ")");
        }
    }
}
