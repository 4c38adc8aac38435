package io.embeddedcluster.internal.kafka.handler.groups;

import io.embeddedcluster.internal.host.Clock;
import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRuntime;
import io.embeddedcluster.internal.kafka.coordinator.group.GroupShard;
import io.embeddedcluster.internal.kafka.coordinator.transaction.TransactionVerifier;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.replication.DelayedOperations;
import io.embeddedcluster.internal.kafka.replication.ReplicaAppender;
import io.embeddedcluster.internal.kafka.server.HandlerGroup;
import io.embeddedcluster.internal.kafka.server.RequestDispatcher;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The handlers of requests about groups, with the parts of the broker that they need.
 *
 * @param clock provides the time of commits
 * @param image returns the newest metadata image
 * @param groups the coordinator of groups on this broker
 * @param transactions the coordinator of transactions on this broker
 * @param verifier checks which partitions are in a transaction
 * @param appender knows the transaction markers in the logs
 * @param topicCreator creates a missing internal topic
 * @param delayed holds requests that wait for an internal topic; woken for its partition 0 when the metadata changes
 * @param hasConsumerProtocol whether the broker serves the groups of KIP-848
 */
public record GroupHandlers(
        Clock clock,
        Supplier<MetadataImage> image,
        CoordinatorRuntime<GroupShard> groups,
        CoordinatorRuntime<?> transactions,
        TransactionVerifier verifier,
        ReplicaAppender appender,
        Consumer<String> topicCreator,
        DelayedOperations delayed,
        boolean hasConsumerProtocol)
        implements HandlerGroup {

    @Override
    public void registerOn(RequestDispatcher dispatcher) {
        dispatcher.register(new FindCoordinatorHandler(image, groups, transactions, topicCreator, delayed));
        dispatcher.register(new JoinGroupHandler(groups));
        dispatcher.register(new SyncGroupHandler(groups));
        dispatcher.register(new HeartbeatHandler(groups));
        dispatcher.register(new LeaveGroupHandler(groups));
        dispatcher.register(new OffsetCommitHandler(clock, image, groups));
        dispatcher.register(new TxnOffsetCommitHandler(clock, image, groups, verifier, appender));
        dispatcher.register(new OffsetFetchHandler(image, groups));
        dispatcher.register(new OffsetDeleteHandler(image, groups));
        dispatcher.register(new ListGroupsHandler(groups));
        dispatcher.register(new DescribeGroupsHandler(groups));
        dispatcher.register(new DeleteGroupsHandler(groups));
        dispatcher.register(new ConsumerGroupHeartbeatHandler(groups, hasConsumerProtocol));
        dispatcher.register(new ConsumerGroupDescribeHandler(image, groups, hasConsumerProtocol));
    }
}
