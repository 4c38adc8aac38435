package io.embeddedcluster.internal.engine.kafka;

import io.embeddedcluster.internal.engine.NodeControl;
import io.embeddedcluster.internal.kafka.config.BrokerConfigs;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Spreads the nodes of a plan over the racks {@code a}, {@code b}, {@code c} and so on. Brokers take the racks in turn, and so do quorum nodes.
 *
 * <p>Threading: immutable.
 */
public record ZoneLayout(ClusterPlan plan) {

    /** {@return the broker configs of the plan, with the rack of each broker for which the user has set no rack} */
    public Map<String, String> brokerConfig() {
        Map<String, String> configs = new LinkedHashMap<>(plan.brokerConfig());
        if (plan.zones() > 0) {
            plan.brokerIds()
                    .forEach(id -> configs.putIfAbsent("broker-" + id + "." + ClusterPlan.RACK, rackOfBroker(id)));
        }
        return configs;
    }

    /** {@return the configs of a broker that joins later, with the next rack unless they name a rack} */
    public Map<String, String> configOfAdded(int brokerId, Map<String, String> own) {
        Map<String, String> configs = new LinkedHashMap<>();
        if (plan.zones() > 0) {
            configs.put(ClusterPlan.RACK, rackOfBroker(brokerId));
        }
        configs.putAll(own);
        return configs;
    }

    /** {@return the rack of each node that has one; the key is the name of the node} */
    public Map<String, String> racks(List<NodeControl> brokers, BrokerConfigs configs, List<QuorumNodeControl> quorum) {
        Map<String, String> racks = new LinkedHashMap<>();
        for (NodeControl broker : brokers) {
            String rack = configs.of(broker.id()).rack();
            if (rack != null) {
                racks.put(broker.name(), rack);
            }
        }
        if (plan.zones() > 0) {
            quorum.forEach(node -> racks.put(node.name(), rack(node.id() - 1)));
        }
        return racks;
    }

    private String rackOfBroker(int id) {
        return rack(id - plan.firstBrokerId());
    }

    private String rack(int nodeIndex) {
        return Character.toString('a' + Math.floorMod(nodeIndex, plan.zones()));
    }
}
