package io.embeddedcluster.rocketmq.internal.messaging;

import java.util.Arrays;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The tags of a subscription, such as {@code paid || shipped}. */
record TagFilter(boolean wantsAll, SortedSet<String> tags) {

    static TagFilter of(String expression) {
        return new TagFilter(
                expression.isEmpty() || expression.equals("*"),
                Arrays.stream(expression.split("\\|\\|"))
                        .map(String::trim)
                        .filter(tag -> !tag.isEmpty())
                        .collect(Collectors.toCollection(TreeSet::new)));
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
