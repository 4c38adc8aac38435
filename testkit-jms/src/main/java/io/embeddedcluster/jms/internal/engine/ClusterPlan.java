package io.embeddedcluster.jms.internal.engine;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The cluster that a test has asked for.
 *
 * @param isArtemis false for ActiveMQ Classic
 * @param logins the password of each user; empty if the brokers accept each client
 * @param firstPort the port of the first broker; 0 for any free port
 */
public record ClusterPlan(
        boolean isArtemis,
        int brokerCount,
        List<String> queues,
        List<String> topics,
        Map<String, String> config,
        Map<String, String> logins,
        int firstPort) {

    /** Copies the collections. */
    public ClusterPlan {
        queues = List.copyOf(queues);
        topics = List.copyOf(topics);
        logins = Map.copyOf(logins);
        config = Collections.unmodifiableMap(new LinkedHashMap<>(config));
    }

    /** {@return whether the brokers copy their data over a link, and need a node for their lock} */
    public boolean replicates() {
        return isArtemis && brokerCount > 1;
    }
}
