package io.embeddedcluster.internal.journal;

import io.embeddedcluster.history.JournalEntry;
import java.util.Optional;
import java.util.Set;

/** The entries that the runtime writes for the nodes of any system, with the entries of Raft. */
final class CommonVocabulary implements Vocabulary {

    @Override
    public Set<String> kinds() {
        return Vocabulary.words("""
            connection-refused connection-reset defect fault fault-fired heal instance-failed kill observer-failed pause
            power-loss process-ended raft-disk-failed raft-election-started raft-leader-elected raft-leader-left
            raft-leader-lost-majority raft-leadership-kept raft-leadership-offered raft-leadership-transfer
            raft-log-tail-cut raft-message-dropped raft-reconfiguration raft-snapshot-installed
            raft-snapshot-sent raft-snapshot-taken reset resume scheduled-fault shutdown shutdown-interrupted
            shutdown-timed-out start start-failed stopped tls-refused vanish wipe
            """);
    }

    @Override
    public Set<String> faultsOfLinks() {
        return Vocabulary.words("answer-429 answer-503 no-answer");
    }

    @Override
    public Set<String> momentaryFaults() {
        return Set.of("reset", "wipe");
    }

    /** A leader writes no entry when it learns of a later term. */
    @Override
    public void readRole(JournalEntry entry, Roles node) {
        switch (entry.kind()) {
            case "raft-leader-elected" ->
                group(entry).ifPresentOrElse(node::takesOver, () -> node.leadsAlone("leader"));
            case "raft-leader-lost-majority", "raft-leader-left" ->
                group(entry).ifPresentOrElse(node::stopsLeading, node::resigns);
            default -> {}
        }
    }

    private static Optional<String> group(JournalEntry entry) {
        return Optional.of(Details.value(entry.detail(), "raftGroup")).filter(group -> !group.isEmpty());
    }
}
