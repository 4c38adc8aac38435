package io.embeddedcluster.internal.kafka.coordinator.group.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import io.embeddedcluster.internal.kafka.coordinator.fixture.FakeShardContext;
import io.embeddedcluster.internal.kafka.coordinator.fixture.Images;
import io.embeddedcluster.internal.kafka.coordinator.group.CommittedOffset;
import io.embeddedcluster.internal.kafka.coordinator.group.ConsumerHeartbeat;
import io.embeddedcluster.internal.kafka.coordinator.group.GroupSettings;
import io.embeddedcluster.internal.kafka.coordinator.group.GroupShard;
import io.embeddedcluster.internal.kafka.coordinator.group.HeartbeatAnswer;
import io.embeddedcluster.internal.kafka.coordinator.group.MemberIdentity;
import io.embeddedcluster.internal.kafka.coordinator.group.assignor.Assignment;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.model.ApiError;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.model.Uuid;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** One shard of the group coordinator with a share group. The test answers the requests to the share coordinator. */
class ShareGroupCoordinatorTest {

    private static final String GROUP = "g";
    private static final ApiError UNAVAILABLE = new ApiError(ErrorCode.COORDINATOR_NOT_AVAILABLE, null);

    private final FakeShardContext context = new FakeShardContext();
    private final List<String> requests = new ArrayList<>();
    private final ArrayDeque<Consumer<ApiError>> unanswered = new ArrayDeque<>();
    private MetadataImage image = Images.withTopic("jobs", 1);
    private final ShareGroups groups = new ShareGroups(
            BrokerConfig.DEFAULTS,
            () -> image,
            (key, stateEpoch, startOffset, answer) ->
                    ask("initialize " + key.partition() + " at " + startOffset + " in epoch " + stateEpoch, answer),
            (key, answer) -> ask("delete " + key.partition(), answer));
    private GroupShard shard = load();

    @Test
    void aPartitionIsAssignedOnlyWhenItHasAState() {
        assertThat(heartbeat("a", 0).assignment()).isEqualTo(Assignment.NONE);
        assertThat(heartbeat("a", 2).assignment()).isNull();

        unanswered.remove().accept(ApiError.NONE);

        assertThat(heartbeat("a", 2).assignment().size()).isOne();
        assertThat(requests).containsExactly("initialize 0 at -1 in epoch 2");
    }

    @Test
    void eachFurtherAttemptToInitializeFencesTheFormerAttempt() {
        heartbeat("a", 0);
        unanswered.remove().accept(UNAVAILABLE);
        heartbeat("a", 2);
        shard.end();
        shard = load();
        heartbeat("a", 2);

        assertThat(requests)
                .containsExactly(
                        "initialize 0 at -1 in epoch 2",
                        "initialize 0 at -1 in epoch 3",
                        "initialize 0 at -1 in epoch 4");
    }

    @Test
    void theNextCoordinatorInitializesOnlyNewPartitions() {
        heartbeat("a", 0);
        unanswered.remove().accept(ApiError.NONE);
        shard.end();
        shard = load();
        image = Images.withTopic("jobs", 2);

        assertThat(heartbeat("a", 2).assignment().size()).isOne();
        assertThat(requests).containsExactly("initialize 0 at -1 in epoch 2", "initialize 1 at 0 in epoch 3");
    }

    @Test
    void noStateIsMadeBeforeTheLogNamesIt() {
        context.holdCommits();
        groups.use(shard, GROUP, true, group -> group.heartbeat(request("a", 0), answer -> {}), error -> {});

        context.commit(ErrorCode.NOT_COORDINATOR);

        assertThat(requests).isEmpty();
    }

    @Test
    void aSilentMemberIsRemovedButItsGroupNeverExpires() {
        image = Images.withGroupConfig(image, GROUP, Map.of("share.session.timeout.ms", "50000"));
        heartbeat("a", 0);

        context.pass(Duration.ofMillis(49_999));
        assertThat(shard.describe(GROUP).orElseThrow().members()).hasSize(1);
        context.pass(Duration.ofMillis(1));
        assertThat(heartbeat("a", 2).error()).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
        context.pass(Duration.ofDays(8));
        assertThat(shard.describe(GROUP).orElseThrow().state()).isEqualTo("Empty");
    }

    @Test
    void withAnIntervalTheNextAssignmentWaits() {
        image = Images.withGroupConfig(image, GROUP, Map.of("share.assignment.interval.ms", "1000"));
        heartbeat("a", 0);
        unanswered.remove().accept(ApiError.NONE);

        context.pass(Duration.ofMillis(999));
        assertThat(heartbeat("a", 2).assignment()).isNull();
        context.pass(Duration.ofMillis(1));
        assertThat(heartbeat("a", 2).assignment().size()).isOne();
    }

    @Test
    void aGroupIsDeletedOnlyAfterAllItsStates() {
        heartbeat("a", 0);
        heartbeat("a", ConsumerHeartbeat.LEAVE);
        List<ErrorCode> answers = new ArrayList<>();

        shard.delete(GROUP, answers::add);
        assertThat(requests).as("while the state is being initialized").hasSize(1);
        unanswered.remove().accept(UNAVAILABLE);
        unanswered.remove().accept(UNAVAILABLE);
        shard.end();
        shard = load();
        shard.delete(GROUP, answers::add);
        unanswered.remove().accept(ApiError.NONE);

        assertThat(requests).containsExactly("initialize 0 at -1 in epoch 2", "delete 0", "delete 0");
        assertThat(answers).containsExactly(ErrorCode.COORDINATOR_NOT_AVAILABLE, ErrorCode.NONE);
        assertThat(load().describeAll()).isEmpty();
    }

    @Test
    void aMemberThatJoinsDuringTheDeletionKeepsTheGroupAndGetsANewState() {
        heartbeat("a", 0);
        unanswered.remove().accept(ApiError.NONE);
        heartbeat("a", ConsumerHeartbeat.LEAVE);
        List<ErrorCode> answers = new ArrayList<>();

        shard.delete(GROUP, answers::add);
        HeartbeatAnswer joined = heartbeat("b", 0);
        unanswered.remove().accept(ApiError.NONE);
        heartbeat("b", joined.epoch());

        assertThat(joined.assignment()).isEqualTo(Assignment.NONE);
        assertThat(answers).containsExactly(ErrorCode.NON_EMPTY_GROUP);
        assertThat(requests).endsWith("delete 0", "initialize 0 at -1 in epoch 4");
    }

    @Test
    void aRefusedFirstHeartbeatLeavesNoGroup() {
        context.refuse(ErrorCode.COORDINATOR_NOT_AVAILABLE);

        assertThat(heartbeat("a", 0).error()).isEqualTo(ErrorCode.COORDINATOR_NOT_AVAILABLE);
        assertThat(shard.describeAll()).isEmpty();
    }

    @Test
    void aProducerCannotCommitOffsetsForAShareGroup() {
        heartbeat("a", 0);
        TopicPartition jobs = new TopicPartition("jobs", 0);
        CommittedOffset offset = new CommittedOffset(7, -1, "", 0, new Uuid(1, 1));
        Map<TopicPartition, ErrorCode> errors = new TreeMap<>();

        shard.offsets()
                .commitInTransaction(
                        GROUP,
                        new MemberIdentity("", null),
                        -1,
                        1,
                        (short) 0,
                        new TreeMap<>(Map.of(jobs, offset)),
                        errors::putAll);

        assertThat(errors).containsExactly(Map.entry(jobs, ErrorCode.GROUP_ID_NOT_FOUND));
    }

    private GroupShard load() {
        GroupShard next = new GroupShard(context, GroupSettings.of(BrokerConfig.DEFAULTS), () -> image, groups);
        context.replay(next::replay);
        next.begin();
        return next;
    }

    private void ask(String request, Consumer<ApiError> answer) {
        requests.add(request);
        unanswered.add(answer);
    }

    private HeartbeatAnswer heartbeat(String memberId, int epoch) {
        List<HeartbeatAnswer> answers = new ArrayList<>();
        groups.use(
                shard,
                GROUP,
                epoch == 0,
                group -> group.heartbeat(request(memberId, epoch), answers::add),
                error -> {});
        return answers.get(0);
    }

    private static ShareHeartbeat request(String memberId, int epoch) {
        return new ShareHeartbeat(
                memberId, epoch, "client", "host", null, epoch == 0 ? new TreeSet<>(List.of("jobs")) : null);
    }
}
