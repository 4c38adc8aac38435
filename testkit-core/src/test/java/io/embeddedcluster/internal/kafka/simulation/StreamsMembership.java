package io.embeddedcluster.internal.kafka.simulation;

import io.embeddedcluster.internal.kafka.coordinator.streams.task.Task;
import io.embeddedcluster.internal.kafka.coordinator.streams.task.TaskProgress;
import io.embeddedcluster.internal.kafka.coordinator.streams.task.Tasks;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupHeartbeatRequest;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupHeartbeatRequest.Subtopology;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupHeartbeatRequest.TaskIds;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupHeartbeatRequest.TopicInfo;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupHeartbeatResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A simulated thread of a Kafka Streams application. Its topology reads one topic, which is also the changelog of its state. It takes some
 * time to close tasks, and sometimes more than its rebalance timeout.
 *
 * <p>Kafka 4.4 does not repeat the tasks of a lost response. So this member joins again if it may have missed one, which Kafka Streams does
 * not do.
 */
final class StreamsMembership extends GroupMembership {
    static final String SUBTOPOLOGY = "0";

    private static final int REBALANCE_TIMEOUT_MILLIS = 450;
    private static final short VERSION = 1;

    private final String memberId;
    private final String processId;
    private final StreamsPromises promises;
    private StreamsPromises.Claim claim;
    private List<Partition> partitions = List.of();
    private int epoch = TaskProgress.JOIN;
    private Tasks assigned = Tasks.NONE;

    /** The tasks that the coordinator knows this member to have; null if this is unknown. */
    private @Nullable Tasks reported;

    private boolean mayHaveMissedTasks;
    private boolean isClosingTasks;
    private boolean hasLeft;

    StreamsMembership(
            BrokerClient client,
            @Nullable String instanceId,
            String processId,
            Worker worker,
            StreamsPromises promises) {
        super(client, StreamsSimulation.GROUP, StreamsSimulation.TOPIC, instanceId, worker);
        this.memberId = "member-" + Long.toHexString(client.random().nextLong());
        this.processId = processId;
        this.promises = promises;
        claim = promises.join(memberId, processId);
    }

    StreamsPromises.Claim claim() {
        return claim;
    }

    @Override
    int generation() {
        return epoch;
    }

    @Override
    boolean isWorking() {
        return epoch > TaskProgress.JOIN && !isClosingTasks && !mayHaveMissedTasks;
    }

    /** Sends heartbeats, as soon as the client knows the partitions that the tasks stand for. */
    @Override
    void join() {
        partitions = partitions.isEmpty() ? client.partitions(topic) : partitions;
        if (partitions.isEmpty()) {
            heartbeatLater();
        } else if (!hasLeft) {
            Runnable confirm = claim.heartbeat();
            send(epoch, answer -> answered(answer, confirm));
        }
    }

    private void heartbeatLater() {
        client.host().timers().schedule(ConsumerMembership.HEARTBEAT_INTERVAL, this::join);
    }

    private void send(int saidEpoch, Consumer<Optional<StreamsGroupHeartbeatResponse>> answer) {
        StreamsGroupHeartbeatRequest request = new StreamsGroupHeartbeatRequest()
                .groupId(groupId)
                .memberId(memberId)
                .instanceId(instanceId)
                .memberEpoch(saidEpoch);
        if (saidEpoch == TaskProgress.JOIN) {
            Subtopology only = new Subtopology()
                    .subtopologyId(SUBTOPOLOGY)
                    .sourceTopics(List.of(topic))
                    .stateChangelogTopics(List.of(new TopicInfo().name(topic)));
            request.processId(processId)
                    .rebalanceTimeoutMs(REBALANCE_TIMEOUT_MILLIS)
                    .topology(new StreamsGroupHeartbeatRequest.Topology().subtopologies(List.of(only)));
        }
        if (!claim.tasks().equals(reported)) {
            reported = claim.tasks();
            request.activeTasks(listed(reported.active()))
                    .standbyTasks(listed(reported.standby()))
                    .warmupTasks(List.of());
        }
        coordinator.ask(ApiKey.STREAMS_GROUP_HEARTBEAT, VERSION, request, StreamsGroupHeartbeatResponse.TYPE, answer);
    }

    private static List<TaskIds> listed(SortedSet<Task> tasks) {
        return Task.list(tasks, (id, numbers) -> new TaskIds().subtopologyId(id).partitions(numbers));
    }

    private void answered(Optional<StreamsGroupHeartbeatResponse> answer, Runnable confirm) {
        if (hasLeft) {
            return;
        }
        ErrorCode error =
                answer.map(response -> ErrorCode.of(response.errorCode())).orElse(ErrorCode.NOT_COORDINATOR);
        switch (error) {
            case NONE -> {
                confirm.run();
                take(answer.orElseThrow());
            }
            case UNKNOWN_MEMBER_ID,
                    FENCED_MEMBER_EPOCH,
                    FENCED_INSTANCE_ID,
                    UNRELEASED_INSTANCE_ID,
                    GROUP_ID_NOT_FOUND -> {
                promises.workload().count(error.name());
                beginAnew();
            }
            case NOT_COORDINATOR, COORDINATOR_NOT_AVAILABLE, COORDINATOR_LOAD_IN_PROGRESS -> {
                coordinator.onError(error);
                reported = null;
                mayHaveMissedTasks = epoch > TaskProgress.JOIN;
            }
            default -> throw new BrokenPromise("a valid heartbeat is served", memberId + " got " + answer);
        }
        heartbeatLater();
    }

    private void beginAnew() {
        worker.drop();
        claim.set(Tasks.NONE);
        claim = promises.join(memberId, processId);
        epoch = TaskProgress.JOIN;
        assigned = Tasks.NONE;
        reported = null;
        mayHaveMissedTasks = false;
        isClosingTasks = false;
    }

    private void take(StreamsGroupHeartbeatResponse response) {
        if (response.activeTasks() == null && mayHaveMissedTasks) {
            beginAnew();
            return;
        }
        mayHaveMissedTasks = false;
        boolean isNews = response.memberEpoch() != epoch || response.activeTasks() != null;
        epoch = response.memberEpoch();
        if (response.activeTasks() != null) {
            assigned = new Tasks(read(response.activeTasks()), read(response.standbyTasks()));
            claim.set(claim.tasks().plus(assigned));
        }
        if (isNews && !isClosingTasks) {
            changeTasks(claim);
        }
    }

    private static SortedSet<Task> read(List<StreamsGroupHeartbeatResponse.TaskIds> listed) {
        return Task.read(listed, each -> each.subtopologyId(), each -> each.partitions());
    }

    private void changeTasks(StreamsPromises.Claim of) {
        isClosingTasks = true;
        boolean isStuck = !promises.workload().isQuiet() && client.random().nextInt(20) == 0;
        boolean revokes = !of.tasks().equals(assigned);
        Duration closing = Duration.ofMillis(
                !revokes
                        ? 0
                        : isStuck
                                ? 2 * REBALANCE_TIMEOUT_MILLIS
                                : client.random().nextInt(150));
        Runnable begin = ifStill(of, () -> {
            isClosingTasks = false;
            claim.set(assigned);
            worker.begin(
                    new MemberGeneration(memberId, instanceId, epoch),
                    assigned.active().stream()
                            .map(task -> partitions.get(task.partition()))
                            .toList());
        });
        client.host().timers().schedule(closing, ifStill(of, () -> worker.finish(begin)));
    }

    private Runnable ifStill(StreamsPromises.Claim of, Runnable step) {
        return () -> {
            if (claim == of && !hasLeft) {
                step.run();
            }
        };
    }

    @Override
    void onError(ErrorCode error) {
        coordinator.onError(error);
    }

    @Override
    void leave() {
        hasLeft = true;
        worker.finish(() -> {
            claim.set(Tasks.NONE);
            send(instanceId == null ? -1 : TaskProgress.LEAVE_STATIC, answer -> {});
        });
    }

    @Override
    public String toString() {
        return claim + " epoch=" + epoch + " closing=" + isClosingTasks;
    }
}
