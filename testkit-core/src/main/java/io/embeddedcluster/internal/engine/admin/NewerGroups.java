package io.embeddedcluster.internal.engine.admin;

import io.embeddedcluster.internal.engine.kafka.GroupState;
import io.embeddedcluster.internal.engine.kafka.SharePartitionState;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListConfigResourcesOptions;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ShareMemberDescription;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.clients.admin.StreamsGroupMemberDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/** Share groups, streams groups and the configs of groups. Only kafka-clients 4.2 or newer can load this class. Threading: as {@link AdminGroups}. */
record NewerGroups(BrokerAdmin admin, AdminTopics topics) {
    Optional<GroupState> shareGroup(String groupId) {
        return admin.ask(admin.client()
                        .describeShareGroups(List.of(groupId))
                        .describedGroups()
                        .get(groupId))
                .map(group -> new GroupState(
                        groupId,
                        group.coordinator().id(),
                        "share",
                        group.groupState().toString(),
                        group.groupEpoch(),
                        group.members().stream().map(NewerGroups::member).toList(),
                        List.of()));
    }

    private static GroupState.Member member(ShareMemberDescription member) {
        return new GroupState.Member(
                member.consumerId(),
                Optional.empty(),
                member.clientId(),
                member.host(),
                member.assignment().topicPartitions().stream()
                        .map(each -> new GroupState.AssignedPartition(each.topic(), each.partition()))
                        .toList());
    }

    Optional<GroupState> streamsGroup(String groupId, Supplier<Optional<List<GroupState.Committed>>> committed) {
        return admin.ask(admin.client()
                        .describeStreamsGroups(List.of(groupId))
                        .describedGroups()
                        .get(groupId))
                .flatMap(group -> committed
                        .get()
                        .map(offsets -> new GroupState(
                                groupId,
                                group.coordinator().id(),
                                "streams",
                                group.groupState().toString(),
                                group.groupEpoch(),
                                group.members().stream()
                                        .map(member -> member(group, member))
                                        .toList(),
                                offsets)));
    }

    /** The inputs of a task can have different numbers of partitions. */
    private GroupState.Member member(StreamsGroupDescription group, StreamsGroupMemberDescription member) {
        return new GroupState.Member(
                member.memberId(),
                member.instanceId(),
                member.clientId(),
                member.clientHost(),
                member.assignment().activeTasks().stream()
                        .flatMap(tasks -> inputs(group, tasks.subtopologyId())
                                .flatMap(topic -> topics.partitions(topic).stream()
                                        .filter(partition -> tasks.partitions().contains(partition.number()))
                                        .map(partition -> new GroupState.AssignedPartition(topic, partition.number()))))
                        .toList());
    }

    private static Stream<String> inputs(StreamsGroupDescription group, String subtopologyId) {
        return group.subtopologies().stream()
                .filter(each -> each.subtopologyId().equals(subtopologyId))
                .flatMap(each ->
                        Stream.concat(each.sourceTopics().stream(), each.repartitionSourceTopics().keySet().stream()));
    }

    Optional<List<SharePartitionState>> sharePartitions(String groupId) {
        return admin.ask(admin.client()
                        .listShareGroupOffsets(Map.of(groupId, new ListShareGroupOffsetsSpec()))
                        .partitionsToOffsetInfo(groupId))
                .map(offsets -> offsets.entrySet().stream()
                        .map(each -> state(each.getKey(), each.getValue()))
                        .toList());
    }

    /** Kafka stores the start offset with the first acknowledgement, so a partition without records never gets one. */
    private SharePartitionState state(TopicPartition partition, @Nullable SharePartitionOffsetInfo offset) {
        Optional<SharePartitionOffsetInfo> known = Optional.ofNullable(offset);
        return new SharePartitionState(
                partition.topic(),
                partition.partition(),
                known.map(SharePartitionOffsetInfo::startOffset).orElse(SharePartitionState.UNKNOWN),
                known.flatMap(SharePartitionOffsetInfo::lag)
                        .orElseGet(() -> isEmpty(partition) ? 0 : SharePartitionState.UNKNOWN),
                List.of());
    }

    private boolean isEmpty(TopicPartition partition) {
        return topics.partitions(partition.topic()).stream()
                .filter(each ->
                        each.number() == partition.partition() && each.leader().isPresent())
                .flatMap(each -> Stream.ofNullable(topics.replicas(each.leader().getAsInt(), partition.topic())
                        .get(each.number())))
                .anyMatch(leader -> leader.logStartOffset() == leader.logEndOffset());
    }

    void deleteConfigs(Duration limit) {
        admin.ask(admin.client()
                        .listConfigResources(Set.of(ConfigResource.Type.GROUP), new ListConfigResourcesOptions())
                        .all())
                .flatMap(groups ->
                        admin.ask(admin.client().describeConfigs(groups).all()))
                .orElse(Map.of())
                .forEach((group, config) -> {
                    Collection<AlterConfigOp> deletions = config.entries().stream()
                            .filter(entry -> entry.source() == ConfigEntry.ConfigSource.DYNAMIC_GROUP_CONFIG)
                            .map(entry -> new AlterConfigOp(entry, AlterConfigOp.OpType.DELETE))
                            .toList();
                    admin.change(
                            "deleting the configs of group " + group.name(),
                            limit,
                            admin.client()
                                    .incrementalAlterConfigs(Map.of(group, deletions))
                                    .all());
                });
    }
}
