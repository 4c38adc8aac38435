package io.embeddedcluster.internal.kafka.model;

import io.embeddedcluster.internal.host.NodeName;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The names of brokers in the network. */
public final class BrokerName {

    private static final Pattern IN_NAMED_CLUSTER = Pattern.compile("(.+)-(broker|registry)-\\d+");

    private BrokerName() {}

    /** {@return the name of the broker with this node id, as in {@code broker-1}} */
    public static NodeName of(int id) {
        return of("", id);
    }

    /** {@return the name of a broker of the cluster with this name, as in {@code east-broker-1}} */
    public static NodeName of(String cluster, int id) {
        return NodeName.of(cluster, "broker", id);
    }

    /** {@return the name of a broker in the cluster of another broker, or of a schema registry} */
    public static NodeName beside(NodeName node, int id) {
        Matcher named = IN_NAMED_CLUSTER.matcher(node.value());
        return named.matches() ? of(named.group(1), id) : of(id);
    }
}
