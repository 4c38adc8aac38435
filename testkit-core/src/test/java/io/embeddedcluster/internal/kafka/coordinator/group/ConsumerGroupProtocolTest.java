package io.embeddedcluster.internal.kafka.coordinator.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import io.embeddedcluster.internal.kafka.coordinator.fixture.FakeShardContext;
import io.embeddedcluster.internal.kafka.coordinator.fixture.Images;
import io.embeddedcluster.internal.kafka.coordinator.group.assignor.Assignment;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.model.Uuid;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The rules of the consumer protocol, without a broker. */
class ConsumerGroupProtocolTest {

    private static final String GROUP = "g";
    private static final int PARTITIONS = 6;

    private static final GroupSettings AT_ONCE =
            GroupSettings.of(BrokerConfig.of(Map.of("group.consumer.assignment.interval.ms", "0")));

    private FakeShardContext context = new FakeShardContext();
    private MetadataImage image = Images.withTopic("orders", PARTITIONS);
    private GroupShard shard = shard();

    private GroupShard shard() {
        return new GroupShard(context, AT_ONCE, () -> image);
    }

    @Test
    void theFirstMemberGetsAllPartitions() {
        HeartbeatAnswer answer = join("a", null);

        assertThat(answer.error()).isEqualTo(ErrorCode.NONE);
        assertThat(answer.epoch()).isEqualTo(2);
        assertThat(owned(answer).size()).isEqualTo(PARTITIONS);
    }

    /** In Kafka, the coordinator matches all topics. Only clients that match names themselves leave out internal topics. */
    @Test
    void aPatternMatchesInternalTopicsToo() {
        image = Images.withTopic("__consumer_offsets", PARTITIONS);

        assertThat(owned(joinWithPattern("a", ".*")).size()).isEqualTo(PARTITIONS);
    }

    @Test
    void aPartitionIsAssignedAfterItsOwnerHasRevokedIt() {
        Assignment all = owned(join("a", null));
        HeartbeatAnswer second = join("b", null);
        assertThat(owned(second).isEmpty()).isTrue();

        HeartbeatAnswer told = beat("a", 2, all);
        assertThat(owned(told).size()).isEqualTo(PARTITIONS / 2);
        assertThat(told.epoch()).isEqualTo(2);
        assertThat(beat("b", 3, Assignment.NONE).assignment()).isNull();

        assertThat(beat("a", 2, owned(told)).epoch()).isEqualTo(3);

        Assignment taken = owned(beat("b", 3, Assignment.NONE));
        assertThat(taken).isEqualTo(all.minus(owned(told)));
    }

    @Test
    void aMemberThatDoesNotRevokeIsRemovedAfterTheRebalanceTimeout() {
        Assignment all = owned(join("a", null));
        join("b", null);
        beat("a", 2, all);
        for (int i = 0; i < 4; i++) {
            context.pass(MemberRequests.REBALANCE_TIMEOUT.dividedBy(3));
            beat("a", 2, all);
            beat("b", 3, Assignment.NONE);
        }

        assertThat(beat("a", 2, all).error()).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
        assertThat(shard.describe(GROUP).orElseThrow().members()).hasSize(1);
    }

    @Test
    void aSilentMemberIsRemovedAfterItsSessionTimeout() {
        join("a", null);
        join("b", null);
        context.pass(Duration.ofSeconds(30));
        beat("b", 3, Assignment.NONE);
        context.pass(Duration.ofSeconds(30));

        assertThat(beat("a", 2, null).error()).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
        assertThat(owned(beat("b", 3, Assignment.NONE)).size()).isEqualTo(PARTITIONS);
    }

    @Test
    void aGroupMayHaveItsOwnTimeouts() {
        image = Images.withGroupConfig(
                image, GROUP, Map.of("consumer.session.timeout.ms", "2000", "consumer.heartbeat.interval.ms", "700"));

        assertThat(join("a", null).interval()).isEqualTo(Duration.ofMillis(700));
        context.pass(Duration.ofSeconds(3));

        assertThat(beat("a", 2, null).error()).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
    }

    @Test
    void aMemberIsRemovedLaterIfTheLogIsUnavailable() {
        join("a", null);
        context.refuse(ErrorCode.COORDINATOR_NOT_AVAILABLE);
        context.pass(Duration.ofMinutes(1));
        assertThat(shard.describe(GROUP).orElseThrow().members()).hasSize(1);

        context.refuse(ErrorCode.NONE);
        context.pass(Duration.ofSeconds(1));
        assertThat(shard.describe(GROUP).orElseThrow().members()).isEmpty();
    }

    @Test
    void aLiveMemberIsNotRemovedWhileTheLogIsUnavailable() {
        Assignment all = owned(join("a", null));
        join("b", null);
        context.refuse(ErrorCode.COORDINATOR_NOT_AVAILABLE);
        for (int i = 0; i < 4; i++) {
            context.pass(Duration.ofSeconds(20));
            beat("a", 2, all);
        }
        context.refuse(ErrorCode.NONE);

        assertThat(beat("a", 2, all).error()).isEqualTo(ErrorCode.NONE);
    }

    @Test
    void eachRevocationHasItsOwnTimeout() {
        Assignment all = owned(join("a", null));
        join("b", null);
        Assignment half = owned(beat("a", 2, all));
        context.pass(MemberRequests.REBALANCE_TIMEOUT.dividedBy(3).multipliedBy(2));
        join("c", null);
        Assignment third = owned(beat("a", 2, half));
        assertThat(third.size()).isLessThan(half.size());
        context.pass(MemberRequests.REBALANCE_TIMEOUT.dividedBy(3).multipliedBy(2));

        assertThat(beat("a", 3, third).error()).isEqualTo(ErrorCode.NONE);
    }

    @Test
    void aPreviousEpochIsAcceptedOnlyAfterALostAnswer() {
        Assignment all = owned(join("a", null));
        join("b", null);
        Assignment half = owned(beat("a", 2, all));
        beat("a", 2, half); // the member is in epoch 3 now, but the answer was lost

        assertThat(beat("a", 2, null).error()).isEqualTo(ErrorCode.FENCED_MEMBER_EPOCH);
        assertThat(beat("a", 2, all).error()).isEqualTo(ErrorCode.FENCED_MEMBER_EPOCH);
        assertThat(beat("a", 8, half).error()).isEqualTo(ErrorCode.FENCED_MEMBER_EPOCH);
        assertThat(beat("a", 2, half).epoch()).isEqualTo(3);
    }

    @Test
    void aReturningStaticMemberGetsItsPartitionsBack() {
        Assignment all = owned(join("a", "one"));
        assertThat(join("b", "one").error()).isEqualTo(ErrorCode.UNRELEASED_INSTANCE_ID);

        beat("a", "one", ConsumerHeartbeat.LEAVE_STATIC, null);
        HeartbeatAnswer back = join("b", "one");

        assertThat(back.epoch()).isEqualTo(2);
        assertThat(owned(back)).isEqualTo(all);
        assertThat(beat("a", "one", 2, all).error()).isEqualTo(ErrorCode.FENCED_INSTANCE_ID);
    }

    @Test
    void onlyMembersInTheirEpochCommitOffsets() {
        join("a", null);

        assertThat(shard.offsets().checkFetch(GROUP, "a", 2)).isEqualTo(ErrorCode.NONE);
        assertThat(shard.offsets().checkFetch(GROUP, "a", 1)).isEqualTo(ErrorCode.STALE_MEMBER_EPOCH);
        assertThat(shard.offsets().checkFetch(GROUP, "b", 2)).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
        assertThat(shard.offsets().checkFetch(GROUP, null, -1)).isEqualTo(ErrorCode.NONE);

        assertThat(commit("a", 1, 0)).isEqualTo(ErrorCode.STALE_MEMBER_EPOCH);
        assertThat(commit("a", 2, 0)).isEqualTo(ErrorCode.NONE);
    }

    /** KIP-1251: the member sent the commit before it knew its new epoch. */
    @Test
    void aMemberMayCommitPartitionsThatItKeptWithAnEarlierEpoch() {
        Assignment all = owned(join("a", null));
        join("b", null);
        Assignment kept = owned(beat("a", 2, all));
        assertThat(beat("a", 2, kept).epoch()).isEqualTo(3);
        int keptPartition = kept.partitions().values().iterator().next().first();
        int lostPartition =
                all.minus(kept).partitions().values().iterator().next().first();

        assertThat(commit("a", 2, keptPartition)).isEqualTo(ErrorCode.NONE);
        assertThat(commit("a", 2, lostPartition)).isEqualTo(ErrorCode.STALE_MEMBER_EPOCH);
        assertThat(commit("a", 1, keptPartition)).isEqualTo(ErrorCode.STALE_MEMBER_EPOCH);
        assertThat(commit("a", 4, keptPartition)).isEqualTo(ErrorCode.STALE_MEMBER_EPOCH);

        anotherCoordinatorTakesOver();
        assertThat(commit("a", 2, keptPartition)).isEqualTo(ErrorCode.NONE);
        assertThat(commit("a", 2, lostPartition)).isEqualTo(ErrorCode.STALE_MEMBER_EPOCH);
    }

    private ErrorCode commit(String memberId, int epoch, int partition) {
        return MemberRequests.commit(
                shard,
                GROUP,
                new MemberIdentity(memberId, null),
                epoch,
                new TopicPartition("orders", partition),
                new CommittedOffset(9, -1, "", 0, Uuid.ZERO));
    }

    @Test
    void aGroupWithMembersRefusesTheOtherProtocol() {
        join("a", null);

        assertThat(joinWithTheClassicProtocol())
                .singleElement()
                .returns(ErrorCode.INCONSISTENT_GROUP_PROTOCOL, JoinAnswer::error);
    }

    /** The first classic member has got an id, but has not joined with it yet. */
    @Test
    void offsetsSurviveAChangeOfProtocolAndCoordinator() {
        join("a", null);
        commit("a", 2, 0);
        beat("a", null, ConsumerHeartbeat.LEAVE, null);
        assertThat(joinWithTheClassicProtocol())
                .singleElement()
                .returns(ErrorCode.MEMBER_ID_REQUIRED, JoinAnswer::error);

        anotherCoordinatorTakesOver();

        assertThat(shard.offsets().committed(GROUP)).hasSize(1);
        assertThat(shard.describe(GROUP)).isPresent();
    }

    private List<JoinAnswer> joinWithTheClassicProtocol() {
        List<JoinAnswer> answers = new ArrayList<>();
        shard.join(
                GROUP,
                MemberRequests.join(MemberRequests.NO_MEMBER, Duration.ofSeconds(30), "consumer", new byte[0]),
                answers::add);
        return answers;
    }

    @Test
    void aJoinThatCannotBeWrittenChangesNothing() {
        context.refuse(ErrorCode.COORDINATOR_NOT_AVAILABLE);
        assertThat(join("a", null).error()).isEqualTo(ErrorCode.COORDINATOR_NOT_AVAILABLE);
        assertThat(shard.describe(GROUP)).isEmpty();

        context.refuse(ErrorCode.NONE);
        assertThat(join("a", null).epoch()).isEqualTo(2);
    }

    private void anotherCoordinatorTakesOver() {
        shard.end();
        shard = shard();
        context.replay(shard::replay);
        shard.begin();
    }

    private HeartbeatAnswer join(String memberId, @Nullable String instanceId) {
        return beat(memberId, instanceId, ConsumerHeartbeat.JOIN, Assignment.NONE);
    }

    private HeartbeatAnswer joinWithPattern(String memberId, String pattern) {
        return beat(new ConsumerHeartbeat(
                new MemberIdentity(memberId, null),
                ConsumerHeartbeat.JOIN,
                "client",
                "/127.0.0.1",
                null,
                MemberRequests.REBALANCE_TIMEOUT,
                null,
                pattern,
                null,
                Assignment.NONE,
                name -> true));
    }

    private HeartbeatAnswer beat(String memberId, int epoch, @Nullable Assignment owned) {
        return beat(memberId, null, epoch, owned);
    }

    private HeartbeatAnswer beat(String memberId, @Nullable String instanceId, int epoch, @Nullable Assignment owned) {
        String topic = epoch == ConsumerHeartbeat.JOIN ? "orders" : null;
        return beat(MemberRequests.heartbeat(new MemberIdentity(memberId, instanceId), epoch, topic, owned));
    }

    private HeartbeatAnswer beat(ConsumerHeartbeat heartbeat) {
        List<HeartbeatAnswer> answers = new ArrayList<>();
        shard.heartbeat(GROUP, heartbeat, answers::add);
        assertThat(answers).hasSize(1);
        return answers.get(0);
    }

    private static Assignment owned(HeartbeatAnswer answer) {
        assertThat(answer.assignment()).isNotNull();
        return answer.assignment();
    }
}
