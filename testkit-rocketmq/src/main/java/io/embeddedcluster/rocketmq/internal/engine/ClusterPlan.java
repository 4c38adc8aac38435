package io.embeddedcluster.rocketmq.internal.engine;

import io.embeddedcluster.rocketmq.internal.config.Layout;
import io.embeddedcluster.rocketmq.internal.config.RocketMqConfig;
import java.util.List;
import java.util.Map;

/**
 * The cluster that a test asks for.
 *
 * @param topics each with the number of its queues in one group
 * @param port of the first name server; 0 for any free port
 */
public record ClusterPlan(Layout layout, RocketMqConfig config, Map<String, Integer> topics, int port) {

    public ClusterPlan {
        topics = Map.copyOf(topics);
        for (String name : List.of("inSyncReplicas", "minInSyncReplicas")) {
            if (config.intValue(name) > layout.replicasPerGroup()) {
                throw new IllegalArgumentException(name + ": " + config.intValue(name)
                        + " (expected: at most replicasPerGroup, which is " + layout.replicasPerGroup() + ")");
            }
        }
    }
}
