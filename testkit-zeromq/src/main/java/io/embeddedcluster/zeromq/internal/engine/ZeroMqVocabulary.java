package io.embeddedcluster.zeromq.internal.engine;

import io.embeddedcluster.internal.journal.Vocabulary;
import java.util.Set;

/** The journal entries of a link between ZeroMQ sockets. */
public final class ZeroMqVocabulary implements Vocabulary {
    @Override
    public Set<String> kinds() {
        return Vocabulary.words("connection-ended connection-ready connection-unreadable");
    }

    @Override
    public Set<String> faultsOfLinks() {
        return Vocabulary.words("reset-binding-end reset-connecting-end silence slow-handshake stall-reader");
    }
}
