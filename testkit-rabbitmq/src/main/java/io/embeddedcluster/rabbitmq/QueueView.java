package io.embeddedcluster.rabbitmq;

import io.embeddedcluster.fault.ClusterNode;
import java.util.List;

/**
 * A queue at one moment. Only {@link RabbitCluster#messageCount(String)} also counts the dead letters that the queue keeps.
 *
 * @param readyCount the messages that wait for a consumer
 * @param leader for a classic queue, its node
 * @param members the nodes that have the messages
 */
public record QueueView(
        int readyCount, int unacknowledgedCount, int consumerCount, ClusterNode leader, List<ClusterNode> members) {}
