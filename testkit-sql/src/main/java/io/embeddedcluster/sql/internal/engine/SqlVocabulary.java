package io.embeddedcluster.sql.internal.engine;

import io.embeddedcluster.internal.journal.Vocabulary;
import java.util.Set;

/** The journal entries and the faults of a link to a database. */
public final class SqlVocabulary implements Vocabulary {

    @Override
    public Set<String> kinds() {
        return Vocabulary.words("connection-ended connection-unreadable connections-read-only");
    }

    @Override
    public Set<String> faultsOfLinks() {
        return Vocabulary.words("deadlock end-session read-only serialization-failure");
    }
}
