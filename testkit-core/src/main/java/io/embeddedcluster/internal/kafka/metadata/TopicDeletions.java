package io.embeddedcluster.internal.kafka.metadata;

import io.embeddedcluster.internal.kafka.model.Uuid;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The topics that were deleted recently, from {@code /admin/delete_topics}. If a topic is neither in the tree nor here, it is missing but
 * not deleted, so brokers keep its logs.
 *
 * @param version the znode's version, which rises with each deletion of a topic. A broker that knows a version knows all deletions up to it
 * @param recent ids of the topics that were deleted last, in the order of deletion; at most {@value #CAPACITY}
 */
public record TopicDeletions(int version, List<Uuid> recent) {

    // Reference kafka#metadata: If a broker was down while a topic was deleted, it deletes the topic's logs when it
    // starts. If it has missed more than 200 deletions, it keeps the logs of the older ones.
    /**
     * How many deletions are stored. If a broker misses more deletions than this while it is down, it keeps logs that are no longer needed.
     */
    public static final int CAPACITY = 200;

    /** No topic was ever deleted. */
    public static final TopicDeletions NONE = new TopicDeletions(0, List.of());

    public TopicDeletions {
        recent = List.copyOf(recent);
    }

    /** {@return whether the topic was deleted} */
    public boolean contains(Uuid topicId) {
        return recent.contains(topicId);
    }

    /** Returns the deletions to store after further ones. */
    public List<Uuid> recentAnd(Set<Uuid> further) {
        Set<Uuid> all = new LinkedHashSet<>(recent);
        all.addAll(further);
        List<Uuid> list = new ArrayList<>(all);
        return list.subList(Math.max(0, list.size() - CAPACITY), list.size());
    }
}
