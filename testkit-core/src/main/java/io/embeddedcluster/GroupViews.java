package io.embeddedcluster;

import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.engine.kafka.GroupState;
import io.embeddedcluster.internal.engine.kafka.KafkaEngine;
import io.embeddedcluster.internal.engine.kafka.ReplicaPosition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Turns the engine's answers about groups into the public types. Threading: any thread but an event loop. */
final class GroupViews {

    private final Cluster cluster;
    private final KafkaEngine engine;

    GroupViews(Cluster cluster, KafkaEngine engine) {
        this.cluster = cluster;
        this.engine = engine;
    }

    Broker coordinatorOf(String groupId) {
        engine.requireOpen(EngineCapability.GROUPS, "the coordinator of group " + groupId);
        return cluster.broker(engine.groups()
                .coordinatorOf(groupId)
                .orElseThrow(() -> cluster.failure("no broker coordinates group " + groupId)));
    }

    GroupView one(String groupId) {
        engine.requireOpen(EngineCapability.GROUPS, "group " + groupId);
        return find(groupId).orElseThrow(() -> cluster.failure(absence(groupId, false)));
    }

    /** {@return a message that no broker coordinates the group, with the groups that brokers coordinate now} */
    String absence(String groupId, boolean isShareGroup) {
        List<GroupState> groups = engine.groups().groups();
        return groups.stream()
                .filter(group -> group.groupId().equals(groupId) && group.isShareGroup() != isShareGroup)
                .findFirst()
                .map(other -> "group " + groupId + " has the protocol " + other.protocol() + " (expected: a call of "
                        + (isShareGroup ? "group" : "shareGroup") + "(\"" + groupId + "\"))")
                .orElseGet(() -> "there is no " + (isShareGroup ? "share group " : "group ") + groupId
                        + " that a broker coordinates now (expected: one of "
                        + groups.stream()
                                .filter(group -> group.isShareGroup() == isShareGroup)
                                .map(GroupState::groupId)
                                .toList()
                        + ")");
    }

    Optional<GroupView> find(String groupId) {
        engine.require(EngineCapability.GROUPS, "group " + groupId);
        return engine.groups()
                .group(groupId)
                .filter(group -> !group.isShareGroup())
                .map(group -> view(group, new Lags()));
    }

    List<GroupView> all() {
        Lags lags = new Lags();
        return engine.groups().groups().stream()
                .filter(group -> !group.isShareGroup())
                .map(group -> view(group, lags))
                .toList();
    }

    ShareGroupView oneShared(String groupId) {
        engine.requireOpen(EngineCapability.GROUPS, "share group " + groupId);
        return Polling.ask(
                        "the brokers describe share group " + groupId,
                        engine.waitLimit(),
                        () -> findShared(groupId),
                        view -> view.isPresent() || !isShared(groupId))
                .orElseThrow(() -> cluster.failure(absence(groupId, true)));
    }

    /** A real broker can list a group, and still be late with its start offsets. */
    private boolean isShared(String groupId) {
        return engine.groups().groups().stream()
                .anyMatch(group -> group.isShareGroup() && group.groupId().equals(groupId));
    }

    Optional<ShareGroupView> findShared(String groupId) {
        engine.require(EngineCapability.GROUPS, "share group " + groupId);
        engine.groups().requireShareGroups();
        return engine.groups().group(groupId).flatMap(this::shared);
    }

    List<ShareGroupView> allShared() {
        return engine.groups().groups().stream()
                .flatMap(group -> shared(group).stream())
                .toList();
    }

    private Optional<ShareGroupView> shared(GroupState group) {
        return group.isShareGroup()
                ? engine.groups()
                        .sharePartitions(group.groupId())
                        .map(partitions ->
                                new ShareGroupView(engine, group, cluster.broker(group.coordinator()), partitions))
                : Optional.empty();
    }

    private GroupView view(GroupState group, Lags lags) {
        TreeMap<String, GroupView.Partition> partitions = new TreeMap<>();
        group.committed()
                .forEach(each -> partitions.put(
                        each.topic() + "-" + each.partition(),
                        lags.read(each.topic(), each.partition(), each.offset())));
        for (GroupState.Member member : group.members()) {
            for (GroupState.AssignedPartition each : member.assignment()) {
                partitions.computeIfAbsent(
                        each.topic() + "-" + each.partition(), name -> lags.read(each.topic(), each.partition(), -1));
            }
        }
        return new GroupView(
                group.groupId(),
                cluster.broker(group.coordinator()),
                group.protocol(),
                group.state(),
                group.epoch(),
                group.members().stream().map(GroupViews::view).toList(),
                List.copyOf(partitions.values()));
    }

    static GroupView.Member view(GroupState.Member member) {
        return new GroupView.Member(
                member.memberId(),
                member.instanceId(),
                member.clientId(),
                member.host(),
                member.assignment().stream()
                        .map(each -> each.topic() + "-" + each.partition())
                        .toList());
    }

    /** Finds the lags of partitions. It asks each broker for a topic only at the first partition of this topic. */
    private final class Lags {

        private final Map<String, Optional<TopicView>> topics = new TreeMap<>();
        private final Map<Integer, Map<String, Map<Integer, ReplicaPosition>>> positionsByBroker = new TreeMap<>();

        GroupView.Partition read(String topic, int partition, long offset) {
            Optional<PartitionView> known = topics.computeIfAbsent(topic, cluster.topicViews()::find)
                    .filter(view -> partition < view.partitions().size())
                    .map(view -> view.partition(partition));
            if (known.isEmpty()) {
                return new GroupView.Partition(
                        topic, partition, offset, 0); // it was deleted, and there is nothing to read
            }
            long lag = known.get()
                    .livingLeader()
                    .map(leader -> positions(leader.broker(), topic).get(partition))
                    .map(leader -> Math.max(0, leader.promisedEnd() - Math.max(leader.logStartOffset(), offset)))
                    .orElse(GroupView.UNKNOWN);
            return new GroupView.Partition(topic, partition, offset, lag);
        }

        private Map<Integer, ReplicaPosition> positions(int broker, String topic) {
            return positionsByBroker
                    .computeIfAbsent(broker, _ -> new TreeMap<>())
                    .computeIfAbsent(topic, _ -> engine.topics().replicas(broker, topic));
        }
    }
}
