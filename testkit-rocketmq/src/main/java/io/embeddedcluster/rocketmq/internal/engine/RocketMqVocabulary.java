package io.embeddedcluster.rocketmq.internal.engine;

import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.internal.journal.Vocabulary;
import java.util.Set;

/** The journal entries of name servers and brokers. */
public final class RocketMqVocabulary implements Vocabulary {

    @Override
    public Set<String> kinds() {
        return Vocabulary.words("""
            became-master became-slave connection-closed consumer-joined consumer-left disk-refused log-truncated
            master-elected no-master node-disk-failed request-refused route-added route-removed slave-dropped
            sync-set-changed transaction-check-postponed
            """);
    }

    @Override
    public void readRole(JournalEntry entry, Roles node) {
        if (entry.kind().equals("became-master") && entry.node().startsWith("broker-")) {
            node.leads("master");
        } else if (entry.kind().equals("became-slave")) {
            node.follows("slave");
        }
    }
}
