package io.embeddedcluster.jms.internal.engine;

import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.internal.journal.Vocabulary;
import java.util.Set;

/** The journal entries of the nodes in front of JMS brokers, and of their lock. */
public final class JmsVocabulary implements Vocabulary {

    @Override
    public Set<String> kinds() {
        return Vocabulary.words(
                "broker-active broker-backup broker-waiting connection-unreadable lock-freed lock-granted lock-lost");
    }

    @Override
    public void readRole(JournalEntry entry, Roles node) {
        switch (entry.kind()) {
            case "broker-active" -> node.leads("active");
            case "broker-backup" -> node.follows("backup");
            case "broker-waiting", "lock-lost" -> node.resigns();
            default -> {}
        }
    }
}
