package io.embeddedcluster.internal.kafka.simulation;

import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.Uuid;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.ShareGroupHeartbeatRequest;
import io.embeddedcluster.internal.kafka.wire.message.ShareGroupHeartbeatResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** A simulated client's membership in a share group. It uses each assignment at once. */
final class ShareMembership extends GroupMembership {

    static final Duration HEARTBEAT_INTERVAL = Duration.ofMillis(100);

    private static final short VERSION = 1;
    private static final int LEAVE = -1;

    final String memberId;
    private int epoch;
    private List<Integer> assigned = List.of();

    ShareMembership(BrokerClient client, String groupId, String topic, Worker worker) {
        super(client, groupId, topic, null, worker);
        memberId = Uuid.random(client.random()).toString();
    }

    @Override
    int generation() {
        return epoch;
    }

    @Override
    boolean isWorking() {
        return epoch > 0;
    }

    @Override
    void join() {
        if (epoch != LEAVE) {
            heartbeat(answer -> {
                if (epoch != LEAVE) {
                    answer.ifPresent(this::answered);
                }
                client.host().timers().schedule(HEARTBEAT_INTERVAL, this::join);
            });
        }
    }

    private void heartbeat(Consumer<Optional<ShareGroupHeartbeatResponse>> callback) {
        coordinator.ask(
                ApiKey.SHARE_GROUP_HEARTBEAT,
                VERSION,
                new ShareGroupHeartbeatRequest()
                        .groupId(groupId)
                        .memberId(memberId)
                        .memberEpoch(epoch)
                        .subscribedTopicNames(List.of(topic)),
                ShareGroupHeartbeatResponse.TYPE,
                callback);
    }

    private void answered(ShareGroupHeartbeatResponse response) {
        if (response.errorCode() != ErrorCode.NONE.code()) {
            onError(ErrorCode.of(response.errorCode()));
            return;
        }
        epoch = response.memberEpoch();
        if (response.assignment() != null) {
            assigned = response.assignment().topicPartitions().stream()
                    .flatMap(each -> each.partitions().stream())
                    .toList();
        }
        worker.begin(
                new MemberGeneration(memberId, null, epoch),
                client.partitions(topic).stream()
                        .filter(partition -> assigned.contains(partition.number()))
                        .toList());
    }

    @Override
    void onError(ErrorCode error) {
        coordinator.onError(error);
        if (error == ErrorCode.UNKNOWN_MEMBER_ID || error == ErrorCode.FENCED_MEMBER_EPOCH) {
            epoch = 0;
            worker.drop();
        }
    }

    @Override
    void leave() {
        epoch = LEAVE;
        worker.drop();
        heartbeat(answer -> {});
    }
}
