package io.embeddedcluster.internal.kafka.metadata;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The configs that administrators have set dynamically, except those of topics, which {@link TopicImage} has.
 *
 * @param brokers configs of brokers; the key is the node id in decimals, or {@code <default>} for all brokers
 * @param groups configs of groups; the key is the group id
 * @param clientMetrics configs of client metrics subscriptions; the key is the name of the subscription
 */
public record DynamicConfigs(
        SortedMap<String, SortedMap<String, String>> brokers,
        SortedMap<String, SortedMap<String, String>> groups,
        SortedMap<String, SortedMap<String, String>> clientMetrics) {

    /** No configs. */
    public static final DynamicConfigs NONE = new DynamicConfigs(new TreeMap<>(), new TreeMap<>(), new TreeMap<>());

    public DynamicConfigs {
        brokers = Collections.unmodifiableSortedMap(new TreeMap<>(brokers));
        groups = SharedMap.copyOf(groups);
        clientMetrics = Collections.unmodifiableSortedMap(new TreeMap<>(clientMetrics));
    }

    /** {@return the configs of a group} */
    public SortedMap<String, String> group(String groupId) {
        return groups.getOrDefault(groupId, Collections.emptySortedMap());
    }

    /** {@return the configs of a client metrics subscription} */
    public SortedMap<String, String> clientMetrics(String subscription) {
        return clientMetrics.getOrDefault(subscription, Collections.emptySortedMap());
    }
}
