package io.embeddedcluster.internal.engine.embedded;

import io.embeddedcluster.internal.engine.kafka.GroupState;
import io.embeddedcluster.internal.engine.kafka.Groups;
import io.embeddedcluster.internal.engine.kafka.SharePartitionState;
import io.embeddedcluster.internal.kafka.BrokerNode;
import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRuntime;
import io.embeddedcluster.internal.kafka.coordinator.group.GroupDescription;
import io.embeddedcluster.internal.kafka.coordinator.group.GroupDescription.MemberDescription;
import io.embeddedcluster.internal.kafka.coordinator.group.GroupShard;
import io.embeddedcluster.internal.kafka.coordinator.group.share.ShareGroup;
import io.embeddedcluster.internal.kafka.coordinator.streams.StreamsGroup;
import io.embeddedcluster.internal.kafka.metadata.PartitionImage;
import io.embeddedcluster.internal.kafka.model.TopicName;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.Stream;

/** The groups that our brokers coordinate. Threading: any thread but an event loop. */
final class BrokerGroups implements Groups {

    private final EmbeddedNodes running;

    BrokerGroups(EmbeddedNodes running) {
        this.running = running;
    }

    @Override
    public OptionalInt coordinatorOf(String groupId) {
        return leaderOfItsPartition(groupId)
                .filter(broker -> ask(broker, groupId, shard -> true).isPresent())
                .map(OptionalInt::of)
                .orElse(OptionalInt.empty());
    }

    @Override
    public Optional<GroupState> group(String groupId) {
        return leaderOfItsPartition(groupId)
                .flatMap(broker -> ask(
                                broker,
                                groupId,
                                shard -> shard.describe(groupId).map(group -> state(broker, group, shard)))
                        .flatMap(found -> found));
    }

    /**
     * Returns the leader of the group's partition according to the newest metadata. A broker that is cut off may still believe that it
     * coordinates the group.
     */
    private Optional<Integer> leaderOfItsPartition(String groupId) {
        return running.image().flatMap(image -> {
            OptionalInt partition = CoordinatorRuntime.partitionOf(groupId, TopicName.CONSUMER_OFFSETS, image);
            return partition.isEmpty()
                    ? Optional.empty()
                    : image.partition(new TopicPartition(TopicName.CONSUMER_OFFSETS, partition.getAsInt()))
                            .map(PartitionImage::leader)
                            .filter(leader -> leader != PartitionImage.NO_LEADER);
        });
    }

    /** {@return the answer of the coordinator of a group; empty if it has no coordinator now} */
    <T> Optional<T> ask(String groupId, Function<GroupShard, T> question) {
        return leaderOfItsPartition(groupId).flatMap(broker -> ask(broker, groupId, question));
    }

    private <T> Optional<T> ask(int broker, String groupId, Function<GroupShard, T> question) {
        return running.broker(broker)
                .ask(
                        "describe group " + groupId,
                        program -> program.node()
                                .groups()
                                .shardOf(groupId)
                                .<Optional<T>>fold(
                                        shard -> Optional.of(question.apply(shard)), error -> Optional.empty()))
                .flatMap(answer -> answer);
    }

    @Override
    public List<GroupState> groups() {
        return running.brokerIds().stream()
                .flatMap(this::coordinatedBy)
                .filter(group -> leaderOfItsPartition(group.groupId())
                        .filter(leader -> leader == group.coordinator())
                        .isPresent())
                .sorted(Comparator.comparing(GroupState::groupId))
                .toList();
    }

    private Stream<GroupState> coordinatedBy(int broker) {
        return running
                .broker(broker)
                .ask(
                        "list its groups",
                        program -> program.node().groups().all().stream()
                                .flatMap(
                                        shard -> shard.describeAll().stream().map(group -> state(broker, group, shard)))
                                .toList())
                .stream()
                .flatMap(List::stream);
    }

    private static GroupState state(int broker, GroupDescription group, GroupShard shard) {
        return new GroupState(
                group.groupId(),
                broker,
                group.type().kafkaName(),
                group.state(),
                group.epoch(),
                group.members().stream().map(BrokerGroups::member).toList(),
                shard.offsets().committed(group.groupId()).entrySet().stream()
                        .map(each -> new GroupState.Committed(
                                each.getKey().topic(),
                                each.getKey().partition(),
                                each.getValue().offset()))
                        .toList());
    }

    private static GroupState.Member member(MemberDescription member) {
        return new GroupState.Member(
                member.identity().memberId(),
                Optional.ofNullable(member.identity().instanceId()),
                member.clientId(),
                member.clientHost(),
                member.assignedPartitions().stream()
                        .map(partition -> new GroupState.AssignedPartition(partition.topic(), partition.partition()))
                        .toList());
    }

    @Override
    public Optional<List<SharePartitionState>> sharePartitions(String groupId) {
        return ask(groupId, shard -> shard.find(groupId, ShareGroup.class).map(ShareGroup::sharePartitions))
                .flatMap(found -> found)
                .map(partitions -> partitions.stream()
                        .map(partition -> shares().state(groupId, partition))
                        .toList());
    }

    BrokerShares shares() {
        return new BrokerShares(running);
    }

    @Override
    public void deleteUnused() {
        new GroupRemoval(running, this).deleteUnused();
    }

    /** {@return the topics that a subtopology of a streams group reads; empty unless this broker coordinates the group} Threading: its event loop. */
    static List<String> inputs(BrokerNode broker, String groupId, String subtopologyId) {
        return broker.groups()
                .shardOf(groupId)
                .fold(
                        shard -> shard.find(groupId, StreamsGroup.class)
                                .map(group -> group.state().topology().sources(subtopologyId))
                                .orElse(List.of()),
                        error -> List.of());
    }
}
