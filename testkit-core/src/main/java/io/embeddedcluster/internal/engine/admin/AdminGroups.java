package io.embeddedcluster.internal.engine.admin;

import io.embeddedcluster.internal.engine.kafka.GroupState;
import io.embeddedcluster.internal.engine.kafka.Groups;
import io.embeddedcluster.internal.engine.kafka.SharePartitionState;
import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRecord;
import io.embeddedcluster.internal.kafka.model.TopicName;
import io.embeddedcluster.internal.kafka.wire.message.GroupMetadataKey;
import io.embeddedcluster.internal.kafka.wire.message.GroupMetadataValue;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.ConsumerGroupListing;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;

/**
 * The groups that brokers coordinate which are not ours. If the cluster also serves others than the test, only the groups that the test has
 * asked for are visible.
 *
 * <p>Threading: any thread but an event loop.
 */
public final class AdminGroups implements Groups {

    /** Clients before Kafka 4.0 have other methods for groups. */
    private static final boolean IS_NEW_CLIENT = Stream.of(ConsumerGroupDescription.class.getMethods())
            .anyMatch(method -> method.getName().equals("groupEpoch"));

    /** Clients before Kafka 4.2 cannot ask for the lag of a share group. */
    private static final boolean KNOWS_NEWER_GROUPS = Admin.class.getResource("SharePartitionOffsetInfo.class") != null;

    private static final Duration DELETION_LIMIT = Duration.ofSeconds(30);

    private final BrokerAdmin admin;
    private final Coordinators coordinators;
    /** The groups that the test has asked for. */
    private final Set<String> named = new ConcurrentSkipListSet<>();

    /** Makes the view of a cluster. */
    public AdminGroups(BrokerAdmin admin, Coordinators coordinators) {
        this.admin = admin;
        this.coordinators = coordinators;
    }

    @Override
    public OptionalInt coordinatorOf(String groupId) {
        OptionalInt leader = coordinators.ofGroup(groupId);
        // The test may have no right to describe the topic of the coordinators.
        return leader.isPresent() || !admin.isClusterShared()
                ? leader
                : group(groupId).stream().mapToInt(GroupState::coordinator).findFirst();
    }

    @Override
    public Optional<GroupState> group(String groupId) {
        named.add(groupId);
        KafkaFuture<ConsumerGroupDescription> answer = admin.client()
                .describeConsumerGroups(List.of(groupId))
                .describedGroups()
                .get(groupId);
        return admin.ask(answer)
                .filter(group -> !isDead(group))
                .flatMap(group -> committed(groupId).map(offsets -> state(group, offsets)))
                .or(() -> KNOWS_NEWER_GROUPS && answer != null && answer.isCompletedExceptionally()
                        ? newer().shareGroup(groupId).or(() -> newer().streamsGroup(groupId, () -> committed(groupId)))
                        : Optional.empty());
    }

    private NewerGroups newer() {
        return new NewerGroups(admin, coordinators.topics());
    }

    @Override
    public void requireShareGroups() {
        if (!KNOWS_NEWER_GROUPS) {
            throw new UnsupportedOperationException(
                    "the testkit asks real brokers with the kafka-clients on the class path, which is too old for share groups (expected: version 4.2 or newer)");
        }
    }

    @Override
    public Optional<List<SharePartitionState>> sharePartitions(String groupId) {
        return newer().sharePartitions(groupId);
    }

    /** One request deletes groups of all protocols. */
    @Override
    public void deleteUnused() {
        if (admin.isClusterShared()) {
            return;
        }
        List<String> unused = groups().stream()
                .filter(group -> group.members().isEmpty())
                .map(GroupState::groupId)
                .toList();
        admin.change(
                "deleting the groups " + unused,
                DELETION_LIMIT,
                admin.client().deleteConsumerGroups(unused).all());
        if (KNOWS_NEWER_GROUPS) {
            newer().deleteConfigs(DELETION_LIMIT);
        }
    }

    /** Brokers before Kafka 4.0 describe a group that does not exist as dead. */
    private static boolean isDead(ConsumerGroupDescription group) {
        return stateOf(group).equals("Dead");
    }

    @SuppressWarnings("removal") // the only method of an old client
    private static String stateOf(ConsumerGroupDescription group) {
        return IS_NEW_CLIENT ? group.groupState().toString() : group.state().toString();
    }

    private Optional<List<GroupState.Committed>> committed(String groupId) {
        return admin.ask(admin.client().listConsumerGroupOffsets(groupId).partitionsToOffsetAndMetadata())
                .map(offsets -> offsets.entrySet().stream()
                        .filter(each -> each.getValue() != null)
                        .map(AdminGroups::committed)
                        .toList());
    }

    private static GroupState.Committed committed(Map.Entry<TopicPartition, OffsetAndMetadata> offset) {
        return new GroupState.Committed(
                offset.getKey().topic(),
                offset.getKey().partition(),
                offset.getValue().offset());
    }

    private GroupState state(ConsumerGroupDescription group, List<GroupState.Committed> committed) {
        return new GroupState(
                group.groupId(),
                group.coordinator().id(),
                IS_NEW_CLIENT ? group.type().toString().toLowerCase(Locale.ROOT) : "classic",
                stateOf(group),
                epoch(group),
                group.members().stream().map(AdminGroups::member).toList(),
                committed);
    }

    private int epoch(ConsumerGroupDescription group) {
        return IS_NEW_CLIENT && group.groupEpoch().isPresent()
                ? group.groupEpoch().get()
                : generation(group.groupId());
    }

    /** {@return the generation of a classic group, which only the log of its coordinator shows; 0 before the first generation} */
    private int generation(String groupId) {
        if (admin.isClusterShared()) {
            return 0; // this log also has the commits of other people
        }
        return coordinators
                .partitionOfGroup(groupId)
                .filter(partition -> partition.leader().isPresent())
                .flatMap(partition -> coordinators
                        .topics()
                        .committedRecords(
                                partition.leader().getAsInt(), TopicName.CONSUMER_OFFSETS, partition.number(), 0))
                .stream()
                .flatMap(List::stream)
                .flatMap(batch -> batch.records().get().stream())
                .filter(record -> record.key() != null)
                .map(record -> new CoordinatorRecord(record.key(), record.value()))
                .filter(record -> record.kind() == GroupMetadataKey.API_KEY
                        && record.keyAs(GroupMetadataKey.TYPE).group().equals(groupId))
                .flatMap(record -> Stream.ofNullable(record.valueAs(GroupMetadataValue.TYPE)))
                .map(GroupMetadataValue::generation)
                .reduce(0, (earlier, later) -> later);
    }

    private static GroupState.Member member(MemberDescription member) {
        return new GroupState.Member(
                member.consumerId(),
                member.groupInstanceId(),
                member.clientId(),
                member.host(),
                member.assignment().topicPartitions().stream()
                        .map(each -> new GroupState.AssignedPartition(each.topic(), each.partition()))
                        .toList());
    }

    @Override
    public List<GroupState> groups() {
        return ids().sorted().flatMap(id -> group(id).stream()).toList();
    }

    @SuppressWarnings("removal") // the only method of an old client
    private Stream<String> ids() {
        if (admin.isClusterShared()) {
            return named.stream();
        }
        return IS_NEW_CLIENT
                ? admin.ask(admin.client().listGroups().valid()).stream()
                        .flatMap(Collection::stream)
                        .map(GroupListing::groupId)
                : admin.ask(admin.client().listConsumerGroups().valid()).stream()
                        .flatMap(Collection::stream)
                        .map(ConsumerGroupListing::groupId);
    }
}
