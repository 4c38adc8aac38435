package io.embeddedcluster.redis.internal.engine;

import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.internal.journal.Vocabulary;
import java.util.Set;

/** The journal entries of Redis servers. */
public final class RedisVocabulary implements Vocabulary {

    @Override
    public Set<String> kinds() {
        return Vocabulary.words("""
            aof-truncated became-master became-replica cluster-down cluster-ok effect-refused lost-write
            master-link-down master-timeout operation-unfinished replica-attached snapshot-damaged
                access-denied client-dropped heap-full key-evicted sentinel-event snapshot-failed snapshot-saved
            """);
    }

    @Override
    public void readRole(JournalEntry entry, Roles node) {
        switch (entry.kind()) {
            case "became-master" -> node.leads("master");
            case "became-replica" -> node.follows("replica");
            // A server that starts as a master writes no entry about its role.
            case "cluster-ok", "replica-attached" -> node.leadsByDefault("master");
            default -> {}
        }
    }
}
