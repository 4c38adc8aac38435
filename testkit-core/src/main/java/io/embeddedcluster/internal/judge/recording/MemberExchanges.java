package io.embeddedcluster.internal.judge.recording;

import io.embeddedcluster.internal.judge.operation.Assigned;
import io.embeddedcluster.internal.judge.operation.Call;
import io.embeddedcluster.internal.judge.operation.Heartbeat;
import io.embeddedcluster.internal.judge.operation.Joined;
import io.embeddedcluster.internal.judge.operation.KafkaOperation;
import io.embeddedcluster.internal.judge.operation.Left;
import io.embeddedcluster.internal.judge.operation.Member;
import io.embeddedcluster.internal.judge.operation.PartitionId;
import io.embeddedcluster.internal.kafka.coordinator.group.ConsumerProtocol;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.model.Uuid;
import io.embeddedcluster.internal.kafka.server.Exchange;
import io.embeddedcluster.internal.kafka.wire.message.ConsumerGroupHeartbeatRequest;
import io.embeddedcluster.internal.kafka.wire.message.ConsumerGroupHeartbeatResponse;
import io.embeddedcluster.internal.kafka.wire.message.JoinGroupRequest;
import io.embeddedcluster.internal.kafka.wire.message.JoinGroupResponse;
import io.embeddedcluster.internal.kafka.wire.message.LeaveGroupRequest;
import io.embeddedcluster.internal.kafka.wire.message.LeaveGroupResponse;
import io.embeddedcluster.internal.kafka.wire.message.ShareGroupHeartbeatRequest;
import io.embeddedcluster.internal.kafka.wire.message.ShareGroupHeartbeatResponse;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupHeartbeatRequest;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupHeartbeatResponse;
import io.embeddedcluster.internal.kafka.wire.message.SyncGroupRequest;
import io.embeddedcluster.internal.kafka.wire.message.SyncGroupResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Records how consumers join and leave their groups, and which partitions they get. */
final class MemberExchanges {

    private static final String CONSUMERS = "consumer";

    private MemberExchanges() {}

    static Exchange join(Arrival arrival, JoinGroupRequest request) {
        boolean isStatic = request.groupInstanceId() != null;
        arrival.begin(List.of(new Joined(arrival.call(), new Member(request.groupId(), request.memberId(), isStatic))));
        return message -> {
            JoinGroupResponse response = (JoinGroupResponse) message;
            arrival.end(List.of(new Joined(
                    arrival.answered(response.errorCode()),
                    new Member(request.groupId(), response.memberId(), isStatic))));
        };
    }

    /** Before version 5, the request does not say whether its members are consumers. Then the format of the assignment decides. */
    static Exchange sync(Arrival arrival, SyncGroupRequest request) {
        if (request.protocolType() != null && !CONSUMERS.equals(request.protocolType())) {
            return Exchange.NONE;
        }
        Member member = new Member(request.groupId(), request.memberId(), request.groupInstanceId() != null);
        return message -> {
            SyncGroupResponse response = (SyncGroupResponse) message;
            if (response.errorCode() == ErrorCode.NONE.code()) {
                ConsumerProtocol.partitions(response.assignment())
                        .ifPresent(partitions -> arrival.recording()
                                .add(new Assigned(
                                        arrival.answered(response.errorCode()),
                                        member,
                                        request.generationId(),
                                        true,
                                        partitions.stream()
                                                .map(arrival::partition)
                                                .toList())));
            }
        };
    }

    /** Before version 3, a request names one member, and has no list of members. */
    static Exchange leave(Arrival arrival, LeaveGroupRequest request) {
        Function<Call, List<Left>> operations = call -> request.members().isEmpty()
                ? List.of(new Left(call, new Member(request.groupId(), request.memberId(), false), ""))
                : request.members().stream()
                        .map(each -> new Left(
                                call,
                                new Member(request.groupId(), each.memberId(), each.groupInstanceId() != null),
                                Objects.requireNonNullElse(each.reason(), "")))
                        .toList();
        arrival.begin(operations.apply(arrival.call()));
        return response -> arrival.end(operations.apply(arrival.answered(((LeaveGroupResponse) response).errorCode())));
    }

    static Exchange heartbeat(Arrival arrival, ConsumerGroupHeartbeatRequest request) {
        arrival.begin(List.of(heartbeat(arrival, arrival.call(), request, request.memberId())));
        return message -> {
            ConsumerGroupHeartbeatResponse response = (ConsumerGroupHeartbeatResponse) message;
            Call call = arrival.answered(response.errorCode());
            String memberId = Objects.requireNonNullElse(response.memberId(), request.memberId());
            List<KafkaOperation> operations = new ArrayList<>(List.of(heartbeat(arrival, call, request, memberId)));
            ConsumerGroupHeartbeatResponse.Assignment assignment = response.assignment();
            if (call.isOk() && assignment != null) {
                List<PartitionId> partitions = assignment.topicPartitions().stream()
                        .flatMap(topic -> partitions(arrival, topic.topicId(), topic.partitions()))
                        .toList();
                operations.add(
                        new Assigned(call, member(request, memberId), response.memberEpoch(), false, partitions));
            }
            arrival.end(operations);
        };
    }

    /** Only a join and a leave count, because an assignment gives a member of a share group no right to any record. */
    static Exchange heartbeat(Arrival arrival, ShareGroupHeartbeatRequest request) {
        if (request.memberEpoch() > 0) {
            return Exchange.NONE;
        }
        Member member = new Member(request.groupId(), request.memberId(), false);
        arrival.begin(List.of(heartbeat(arrival.call(), member, request.memberEpoch(), null)));
        return response -> arrival.end(List.of(heartbeat(
                arrival.answered(((ShareGroupHeartbeatResponse) response).errorCode()),
                member,
                request.memberEpoch(),
                null)));
    }

    /**
     * A member of a streams group has the input partitions of its active tasks.
     *
     * @param inputs returns the topics that a subtopology of this group reads
     */
    static Exchange heartbeat(
            Arrival arrival, StreamsGroupHeartbeatRequest request, Function<String, List<String>> inputs) {
        Member member = new Member(request.groupId(), request.memberId(), request.instanceId() != null);
        List<StreamsGroupHeartbeatRequest.TaskIds> active = request.activeTasks();
        List<PartitionId> owned = active == null
                ? null
                : active.stream()
                        .flatMap(tasks -> partitions(arrival, inputs.apply(tasks.subtopologyId()), tasks.partitions()))
                        .toList();
        arrival.begin(List.of(heartbeat(arrival.call(), member, request.memberEpoch(), owned)));
        return message -> {
            StreamsGroupHeartbeatResponse response = (StreamsGroupHeartbeatResponse) message;
            Call call = arrival.answered(response.errorCode());
            List<KafkaOperation> operations =
                    new ArrayList<>(List.of(heartbeat(call, member, request.memberEpoch(), owned)));
            List<StreamsGroupHeartbeatResponse.TaskIds> assigned = response.activeTasks();
            if (call.isOk() && assigned != null) {
                operations.add(new Assigned(
                        call,
                        member,
                        response.memberEpoch(),
                        false,
                        assigned.stream()
                                .flatMap(tasks ->
                                        partitions(arrival, inputs.apply(tasks.subtopologyId()), tasks.partitions()))
                                .toList()));
            }
            arrival.end(operations);
        };
    }

    /** The inputs of a task can have different numbers of partitions. */
    private static Stream<PartitionId> partitions(Arrival arrival, List<String> topics, List<Integer> numbers) {
        return topics.stream()
                .flatMap(topic -> numbers.stream().map(number -> new TopicPartition(topic, number)))
                .filter(partition -> arrival.image().partition(partition).isPresent())
                .map(arrival::partition);
    }

    /** KIP-848: a member joins with the epoch 0, and leaves with a negative epoch. */
    private static KafkaOperation heartbeat(Call call, Member member, int epoch, @Nullable List<PartitionId> owned) {
        if (epoch <= 0) {
            return epoch == 0 ? new Joined(call, member) : new Left(call, member, "");
        }
        return new Heartbeat(call, member, owned != null, owned == null ? List.of() : owned);
    }

    private static KafkaOperation heartbeat(
            Arrival arrival, Call call, ConsumerGroupHeartbeatRequest request, String memberId) {
        List<ConsumerGroupHeartbeatRequest.TopicPartitions> owned = request.topicPartitions();
        return heartbeat(
                call,
                member(request, memberId),
                request.memberEpoch(),
                owned == null
                        ? null
                        : owned.stream()
                                .flatMap(topic -> partitions(arrival, topic.topicId(), topic.partitions()))
                                .toList());
    }

    private static Member member(ConsumerGroupHeartbeatRequest request, String memberId) {
        return new Member(request.groupId(), memberId, request.instanceId() != null);
    }

    private static Stream<PartitionId> partitions(Arrival arrival, Uuid topicId, List<Integer> numbers) {
        return numbers.stream().map(number -> arrival.partition("", topicId, number));
    }
}
