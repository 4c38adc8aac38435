package io.embeddedcluster.rocketmq.internal.messaging;

import io.embeddedcluster.rocketmq.internal.group.Subscription;
import java.util.SortedSet;

/** The tags of a subscription, such as {@code paid || shipped}. */
record TagFilter(boolean wantsAll, SortedSet<String> tags) {

    static TagFilter of(Subscription subscription) {
        return new TagFilter(subscription.wantsAllTags(), subscription.tags());
    }

    /** A broker compares only the hash codes. */
    boolean passesBroker(String tag) {
        return wantsAll || tags.stream().anyMatch(wanted -> wanted.hashCode() == tag.hashCode());
    }

    boolean passesClient(String tag) {
        return wantsAll || tags.contains(tag);
    }

    @Override
    public String toString() {
        return wantsAll ? "*" : String.join(" || ", tags);
    }
}
