package io.embeddedcluster.redis.internal.node;

import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The old pictures of its cluster that one node shows to clients because of a fault. They stay when the node restarts. The oldest picture counts.
 *
 * <p>Threading: any thread.
 */
public final class FrozenTopology {

    /** The subcommands of {@code CLUSTER} from which clients learn the topology. */
    static final List<String> SUBCOMMANDS = List.of("nodes", "shards", "slots");

    private final List<Picture> pictures = new CopyOnWriteArrayList<>();

    /** Shows a picture until it is removed. */
    public void add(Picture picture) {
        pictures.add(picture);
    }

    /** Stops showing a picture. */
    public void remove(Picture picture) {
        pictures.remove(picture);
    }

    boolean isActive() {
        return !pictures.isEmpty();
    }

    /** {@return the old reply to a request, or else the present reply} An error and a {@code QUEUED} stay as they are. */
    Reply replace(List<Bytes> request, Reply present) {
        Optional<Picture> oldest = pictures.stream().findFirst();
        if (oldest.isEmpty()
                || request.size() != 2
                || !request.get(0).isWord("cluster")
                || present instanceof Reply.Failure
                || present instanceof Reply.Status) {
            return present;
        }
        Reply old = oldest.get().replies.get(request.get(1).text().toLowerCase(Locale.ROOT));
        if (old == null) {
            return present;
        }
        oldest.get().shownCount.incrementAndGet();
        return old;
    }

    /** The replies of a node about its cluster at one moment. */
    public static final class Picture {

        private final Map<String, Reply> replies;
        private final AtomicLong shownCount = new AtomicLong();

        /** @param replies by subcommand */
        Picture(Map<String, Reply> replies) {
            this.replies = Map.copyOf(replies);
        }

        /** {@return how many requests have got a reply of this picture} */
        public long shownCount() {
            return shownCount.get();
        }
    }
}
