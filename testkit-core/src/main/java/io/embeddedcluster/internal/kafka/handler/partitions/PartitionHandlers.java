package io.embeddedcluster.internal.kafka.handler.partitions;

import io.embeddedcluster.internal.kafka.controller.LeaderElections;
import io.embeddedcluster.internal.kafka.controller.Reassignments;
import io.embeddedcluster.internal.kafka.handler.forwarding.ControllerRoute;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.replication.HostedReplicas;
import io.embeddedcluster.internal.kafka.server.HandlerGroup;
import io.embeddedcluster.internal.kafka.server.RequestDispatcher;
import java.util.function.Supplier;

/**
 * The handlers of requests about leaders and replicas of partitions, with the parts of the broker that they need.
 *
 * @param nodeId the broker's node id
 * @param image returns the newest metadata image
 * @param replicas the replicas on this broker
 * @param elections elects leaders if this broker is the controller
 * @param reassignments moves partitions if this broker is the controller
 * @param forwarding forwards requests to the controller
 */
public record PartitionHandlers(
        int nodeId,
        Supplier<MetadataImage> image,
        HostedReplicas replicas,
        LeaderElections elections,
        Reassignments reassignments,
        ControllerRoute forwarding)
        implements HandlerGroup {

    @Override
    public void registerOn(RequestDispatcher dispatcher) {
        dispatcher.register(new ElectLeadersHandler(image, elections, forwarding));
        dispatcher.register(new AlterPartitionReassignmentsHandler(reassignments, forwarding));
        dispatcher.register(new ListPartitionReassignmentsHandler(image, forwarding));
        LogDir logDir = LogDir.of(nodeId);
        dispatcher.register(new DescribeLogDirsHandler(logDir, replicas));
        dispatcher.register(new AlterReplicaLogDirsHandler(logDir, image, replicas));
    }
}
