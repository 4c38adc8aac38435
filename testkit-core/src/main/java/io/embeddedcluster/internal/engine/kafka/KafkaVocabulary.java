package io.embeddedcluster.internal.engine.kafka;

import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.history.Operation;
import io.embeddedcluster.history.Outcome;
import io.embeddedcluster.internal.journal.Details;
import io.embeddedcluster.internal.journal.Vocabulary;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The journal entries of brokers and quorum nodes. */
public final class KafkaVocabulary implements Vocabulary {

    @Override
    public Set<String> kinds() {
        return Vocabulary.words("""
            access-refused acl-created acl-deleted append-failed batch-refused broker-id-taken broker-registered
            broker-serving broker-stopped broker-stopping check-timed-out client-closed client-held
            client-refused client-reset client-throttled connection-closed container-expired controller-elected
            controller-resigned coordinator-began dead-letter-failed disk-sync-failed fetcher-disconnected follower-append-refused
            follower-began group-rebalanced isr-changed leader-began leader-elected leader-ended leader-lost
            leadership-listener-failed locks-end log-cleaned log-deleted log-kept log-not-cleaned log-recovered
            log-restarted log-set-aside log-truncated malformed-request member-expel member-expelled member-left producer-fence
            offset-lookup-failed old-segments-deleted quorum-not-serving quorum-read-only quorum-remark
            quorum-serving quota-removed quota-set reconfigure records-archived records-released replicas-changed request-refused response-too-long
            registry-configured registry-loaded registry-record-skipped registry-refused schema-deleted schema-registered
            sasl-failed session-disconnect session-expire session-expired session-move token-not-issued
            token-refused topic-created topic-deleted topic-not-created transaction-aborted transaction-time-out upgrade user-added
            user-credential-changed user-password-changed user-removed weak-producer zk-connection-lost
            zk-session-expired znode-malformed znode-refused
            """);
    }

    @Override
    public Set<String> momentaryFaults() {
        return Set.of(
                "member-expel",
                "locks-end",
                "producer-fence",
                "transaction-time-out",
                "session-expire",
                "session-disconnect",
                "session-move");
    }

    @Override
    public void readRole(JournalEntry entry, Roles node) {
        switch (entry.kind()) {
            case "controller-elected" -> node.leads("controller");
            case "quorum-serving" -> {
                String mode = Details.value(entry.detail(), "mode");
                if (mode.equals("leader") || mode.equals("standalone")) {
                    node.leads("leader");
                } else {
                    node.follows(mode);
                }
            }
            case "controller-resigned", "quorum-not-serving" -> node.resigns();
            case "leader-began" -> partition(entry).ifPresent(node::beginsToLead);
            case "leader-ended" -> partition(entry).ifPresent(node::stopsLeading);
            default -> {}
        }
    }

    /** Dozens of partitions of internal topics would hide the user's partitions. */
    private static Optional<String> partition(JournalEntry entry) {
        return Optional.of(Details.value(entry.detail(), "topicPartition"))
                .filter(partition -> !partition.startsWith("__"));
    }

    @Override
    public void readGroups(List<JournalEntry> journal, List<Operation> operations, Members groups) {
        ShareLocks.read(journal, operations, groups);
        for (Operation operation : operations) {
            if (operation.function().equals("assign") && operation.outcome() == Outcome.OK) {
                groups.owns(
                        operation.endMicros(),
                        operation.subject(),
                        operation.client(),
                        Details.values(operation.detail(), "partitions"),
                        "generation=" + Details.value(operation.detail(), "generation"));
            }
        }
        for (JournalEntry entry : journal) {
            String detail = entry.detail();
            switch (entry.kind()) {
                case "member-left", "member-expelled" ->
                    groups.left(Details.micros(entry), Details.value(detail, "group"), Details.value(detail, "client"));
                case "group-rebalanced" ->
                    groups.has(
                            Details.micros(entry), Details.value(detail, "group"), Details.values(detail, "members"));
                default -> {}
            }
        }
    }
}
