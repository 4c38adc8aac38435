package io.embeddedcluster.rocketmq.internal.config;

import io.embeddedcluster.internal.host.NodeName;
import java.util.List;
import java.util.stream.IntStream;

/** The nodes of a cluster, and their names. */
public record Layout(int nameServerCount, int groupCount, int replicasPerGroup, boolean hasFixedRoles) {

    // Reference rocketmq#mqadmin: The cluster has the name `DefaultCluster`.
    /** The name of the cluster in routes and in messages. */
    public static final String CLUSTER_NAME = "DefaultCluster";

    /** {@return the name servers, from {@code namesrv-1} on} */
    public List<NodeName> nameServers() {
        return numbered("namesrv", nameServerCount);
    }

    /** {@return the names of the groups, from {@code broker-a} on} RocketMQ calls them broker names. */
    public List<String> groups() {
        return IntStream.range(0, groupCount)
                .mapToObj(index -> "broker-" + (char) ('a' + index))
                .toList();
    }

    /** {@return the replicas of a group, such as {@code broker-a-1} and {@code broker-a-2}} */
    public List<NodeName> brokersOf(String group) {
        return numbered(group, replicasPerGroup);
    }

    /** {@return the brokers of all groups} */
    public List<NodeName> brokers() {
        return groups().stream().flatMap(group -> brokersOf(group).stream()).toList();
    }

    /** {@return the group of a broker} */
    public String groupOf(NodeName broker) {
        return broker.value().substring(0, broker.value().lastIndexOf('-'));
    }

    /** {@return whether the name servers elect the masters} */
    public boolean hasController() {
        return replicasPerGroup > 1 && !hasFixedRoles;
    }

    private static List<NodeName> numbered(String kind, int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(id -> NodeName.of(kind, id))
                .toList();
    }
}
