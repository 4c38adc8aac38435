package io.embeddedcluster.internal.kafka.coordinator.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import io.embeddedcluster.internal.kafka.config.KafkaRelease;
import io.embeddedcluster.internal.kafka.coordinator.fixture.FakeShardContext;
import io.embeddedcluster.internal.kafka.coordinator.fixture.Images;
import io.embeddedcluster.internal.kafka.coordinator.group.CommittedOffset;
import io.embeddedcluster.internal.kafka.coordinator.group.GroupSettings;
import io.embeddedcluster.internal.kafka.coordinator.group.GroupShard;
import io.embeddedcluster.internal.kafka.coordinator.group.GroupType;
import io.embeddedcluster.internal.kafka.coordinator.group.JoinRequest;
import io.embeddedcluster.internal.kafka.coordinator.group.MemberIdentity;
import io.embeddedcluster.internal.kafka.coordinator.group.MemberProtocol;
import io.embeddedcluster.internal.kafka.coordinator.streams.task.Task;
import io.embeddedcluster.internal.kafka.coordinator.streams.task.Tasks;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.model.Uuid;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupHeartbeatRequest;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupHeartbeatRequest.Subtopology;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupHeartbeatRequest.TaskIds;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupHeartbeatRequest.TopicInfo;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupHeartbeatResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The rules of streams groups that depend on time, on the log or on the release, without a broker. {@code StreamsStory} has the others. */
class StreamsGroupTest {
    private static final String GROUP = "application";
    private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(45);
    private static final Duration REBALANCE_TIMEOUT = Duration.ofSeconds(10);

    private final MetadataImage image = Images.withTopic("orders", 2);
    private final Map<String, Integer> epochs = new TreeMap<>();
    private final Map<String, Tasks> told = new TreeMap<>();
    private final FakeShardContext log = new FakeShardContext();
    private FakeShardContext context = log;
    private StreamsGroups streams = new StreamsGroups(BrokerConfig.DEFAULTS, () -> image);
    private GroupShard shard = shard();

    private GroupShard shard() {
        return new GroupShard(context, GroupSettings.of(streams.config()), () -> image, streams);
    }

    private void configure(BrokerConfig config) {
        streams = new StreamsGroups(config, () -> image);
        shard = shard();
    }

    private void failOver() {
        shard.end();
        context = new FakeShardContext();
        shard = shard();
        log.replay(shard::replay);
        shard.begin();
    }

    @Test
    void aSilentMemberLosesItsTasksAfterTheSessionTimeout() {
        settle("a", "b");
        context.pass(SESSION_TIMEOUT.minusMillis(1));
        assertThat(report("b")).isEqualTo("[0_1] []");

        context.pass(Duration.ofMillis(1));

        assertThat(report("b")).isEqualTo("[0_0, 0_1] []");
        assertThat(report("a")).isEqualTo("UNKNOWN_MEMBER_ID");
    }

    @Test
    void aMemberThatDoesNotRevokeIsRemovedAfterTheRebalanceTimeout() {
        settle("a");
        join("b");
        assertThat(report("a")).isEqualTo("[0_0] []");
        context.pass(REBALANCE_TIMEOUT.minusMillis(1));
        assertThat(report("b")).isEqualTo("[] []");

        context.pass(Duration.ofMillis(1));

        assertThat(report("b")).isEqualTo("[0_0, 0_1] []");
    }

    @Test
    void aNewCoordinatorContinuesAMoveOfTasks() {
        settle("a");
        join("b");
        report("a");

        failOver();

        assertThat(shard.describe(GROUP).orElseThrow().state()).isEqualTo("Reconciling");
        assertThat(report("b")).isEqualTo("[] []");
        assertThat(report("a")).isEqualTo("[0_0] []");
        assertThat(report("b")).isEqualTo("[0_1] []");
        assertThat(shard.describe(GROUP).orElseThrow().members())
                .extracting(
                        member -> member.identity().memberId(),
                        member -> member.assignedPartitions().toString())
                .containsExactly(tuple("a", "[orders-0]"), tuple("b", "[orders-1]"));
    }

    @Test
    void aNewCoordinatorKnowsSinceWhenAMemberHasATask() {
        settle("a", "b");

        failOver();

        assertThat(commit("a", 2, 0)).isEqualTo(ErrorCode.NONE);
        assertThat(commit("b", 2, 1)).isEqualTo(ErrorCode.STALE_MEMBER_EPOCH);
    }

    @Test
    void aDeletedGroupDoesNotComeBack() {
        settle("a");
        shard.expel(GROUP, memberId -> true);
        shard.delete(GROUP, error -> assertThat(error).isEqualTo(ErrorCode.NONE));

        failOver();

        assertThat(shard.describeAll()).isEmpty();
    }

    @Test
    void anEmptyGroupChangesItsKindAndKeepsItsOffsets() {
        commit("", -1, 0);
        settle("a");
        assertThat(shard.describe(GROUP).orElseThrow().type()).isEqualTo(GroupType.STREAMS);
        shard.expel(GROUP, memberId -> true);

        List<MemberProtocol> protocols = List.of(new MemberProtocol("stream", new byte[0]));
        shard.join(
                GROUP,
                new JoinRequest(
                        new MemberIdentity("", null),
                        "classic",
                        "/host",
                        SESSION_TIMEOUT,
                        SESSION_TIMEOUT,
                        "consumer",
                        protocols,
                        false,
                        true),
                answer -> {});
        assertThat(join("b")).isEqualTo("GROUP_ID_NOT_FOUND");
        failOver();

        assertThat(shard.describe(GROUP).orElseThrow().type()).isEqualTo(GroupType.CLASSIC);
        assertThat(shard.offsets().committed(GROUP)).containsOnlyKeys(new TopicPartition("orders", 0));
    }

    @Test
    void aChangeThatTheLogRefusesDoesNotHappen() {
        context.refuse(ErrorCode.COORDINATOR_NOT_AVAILABLE);
        assertThat(join("a")).isEqualTo("COORDINATOR_NOT_AVAILABLE");
        assertThat(shard.describeAll()).isEmpty();
    }

    @Test
    void anExpulsionThatTheLogRefusesIsRepeated() {
        settle("a");
        context.refuse(ErrorCode.COORDINATOR_NOT_AVAILABLE);
        context.pass(SESSION_TIMEOUT);
        assertThat(shard.describe(GROUP).orElseThrow().members()).hasSize(1);

        context.refuse(ErrorCode.NONE);
        context.pass(Duration.ofSeconds(1));

        assertThat(shard.describe(GROUP).orElseThrow().members()).isEmpty();
    }

    @Test
    void membersThatJoinDuringTheInitialDelayGetTheirTasksOnce() {
        configure(BrokerConfig.of(Map.of("group.streams.initial.rebalance.delay.ms", "3000")));
        join("a");
        join("b");
        context.pass(Duration.ofMillis(2999));
        assertThat(report("a")).isEqualTo("[] []");

        context.pass(Duration.ofMillis(1));

        assertThat(List.of(report("a"), report("b"))).containsExactly("[0_0] []", "[0_1] []");
    }

    @Test
    void tasksAreAssignedOnceInTheAssignmentInterval() {
        configure(BrokerConfig.of(Map.of("group.streams.assignment.interval.ms", "1000")));
        join("a");
        join("b");
        context.pass(Duration.ofMillis(999));
        assertThat(report("a")).isEqualTo("[0_0, 0_1] []");

        context.pass(Duration.ofMillis(1));

        assertThat(report("a")).isEqualTo("[0_0] []");
    }

    @Test
    void aStandbyTaskBecomesActiveInPlace() {
        assertThat(afterTheOtherMemberHasLeft(KafkaRelease.NEWEST)).isEqualTo("[0_0, 0_1] []");
    }

    @Test
    void beforeKafka44AStandbyTaskIsRevokedBeforeItBecomesActive() {
        assertThat(afterTheOtherMemberHasLeft(KafkaRelease.named("4.3"))).isEqualTo("[0_1] []");
        report("b");
        assertThat(report("b")).isEqualTo("[0_0, 0_1] []");
    }

    private String afterTheOtherMemberHasLeft(KafkaRelease release) {
        configure(BrokerConfig.of(Map.of("group.streams.num.standby.replicas", "1"))
                .in(release));
        settle("a", "b");
        assertThat(report("b")).isEqualTo("[0_1] [0_0]");
        shard.expel(GROUP, "a"::equals);
        return report("b");
    }

    private void settle(String... memberIds) {
        Stream.of(memberIds).forEach(this::join);
        for (int round = 0; round < 4; round++) {
            Stream.of(memberIds).forEach(this::report);
        }
        assertThat(shard.describe(GROUP).orElseThrow().state()).isEqualTo("Stable");
    }

    private String join(String memberId) {
        Subtopology only = new Subtopology()
                .subtopologyId("0")
                .sourceTopics(List.of("orders"))
                .stateChangelogTopics(List.of(new TopicInfo().name("orders")));
        return send(new StreamsGroupHeartbeatRequest()
                .memberId(memberId)
                .processId(memberId)
                .rebalanceTimeoutMs((int) REBALANCE_TIMEOUT.toMillis())
                .topology(new StreamsGroupHeartbeatRequest.Topology().subtopologies(List.of(only))));
    }

    /** The member runs the tasks that it was told last. */
    private String report(String memberId) {
        return send(new StreamsGroupHeartbeatRequest().memberId(memberId).memberEpoch(epochs.get(memberId)));
    }

    /** Returns the active and the standby tasks of the member after this heartbeat, or the error. */
    private String send(StreamsGroupHeartbeatRequest request) {
        String memberId = request.memberId();
        Tasks owned = told.getOrDefault(memberId, Tasks.NONE);
        BiFunction<String, List<Integer>, TaskIds> ids =
                (id, partitions) -> new TaskIds().subtopologyId(id).partitions(partitions);
        request.groupId(GROUP)
                .activeTasks(Task.list(owned.active(), ids))
                .standbyTasks(Task.list(owned.standby(), ids))
                .warmupTasks(List.of());
        List<StreamsGroupHeartbeatResponse> responses = new ArrayList<>();
        streams.heartbeat(
                shard, new StreamsHeartbeat(request, memberId, "/host", (response, layout) -> responses.add(response)));
        StreamsGroupHeartbeatResponse response = responses.get(0);
        if (response.errorCode() != 0) {
            return ErrorCode.of(response.errorCode()).name();
        }
        epochs.put(memberId, response.memberEpoch());
        Function<List<StreamsGroupHeartbeatResponse.TaskIds>, SortedSet<Task>> read =
                listed -> Task.read(listed, each -> each.subtopologyId(), each -> each.partitions());
        Tasks now = response.activeTasks() == null
                ? owned
                : new Tasks(read.apply(response.activeTasks()), read.apply(response.standbyTasks()));
        told.put(memberId, now);
        return now.active() + " " + now.standby();
    }

    private ErrorCode commit(String memberId, int epoch, int partition) {
        SortedMap<TopicPartition, CommittedOffset> offsets = new TreeMap<>(Map.of(
                new TopicPartition("orders", partition),
                new CommittedOffset(7, -1, "", context.wallMillis(), Uuid.ZERO)));
        List<ErrorCode> errors = new ArrayList<>();
        shard.offsets()
                .commit(
                        GROUP,
                        new MemberIdentity(memberId, null),
                        epoch,
                        offsets,
                        answer -> errors.addAll(answer.values()));
        return errors.get(0);
    }
}
