package io.embeddedcluster.redis.internal.node;

import io.embeddedcluster.internal.edge.RequestSubject;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/** Recognizes the messages that a server starts: those to subscribers, and the invalidations for the caches of clients. */
public final class PushedMessages {

    private PushedMessages() {}

    static Optional<SortedSet<RequestSubject>> subjects(Reply reply) {
        return subjects(Reply.words(reply));
    }

    /**
     * Returns the channel of a message, or nothing for an invalidation. Returns empty for any other reply.
     *
     * @param words the texts of the elements of a reply
     */
    public static Optional<SortedSet<RequestSubject>> subjects(List<String> words) {
        int channelIndex = words.size() - 2;
        return switch (words.isEmpty() ? "" : words.get(0) + words.size()) {
            case "message3", "smessage3", "pmessage4" ->
                Optional.of(new TreeSet<>(Set.of(new RequestSubject("channel", words.get(channelIndex)))));
            case "invalidate2" -> Optional.of(new TreeSet<>());
            default -> Optional.empty();
        };
    }
}
