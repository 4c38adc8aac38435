package io.embeddedcluster.internal.kafka.simulation;

import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.AlterPartitionReassignmentsRequest;
import io.embeddedcluster.internal.kafka.wire.message.AlterPartitionReassignmentsRequest.ReassignablePartition;
import io.embeddedcluster.internal.kafka.wire.message.AlterPartitionReassignmentsRequest.ReassignableTopic;
import io.embeddedcluster.internal.kafka.wire.message.AlterPartitionReassignmentsResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Removes a replica from a broker, which then deletes its log. Some time later it adds the replica again, so that the broker copies the log
 * anew.
 */
final class SimulatedReassigner {

    private static final short VERSION = 0;
    private static final List<Integer> ALL = List.of(1, 2, 3);

    private final BrokerClient client;
    private final Workload workload;
    /** The partitions for which such a request was sent, with any outcome. */
    private final TreeSet<Partition> touched = new TreeSet<>();

    SimulatedReassigner(BrokerClient client, Workload workload) {
        this.client = client;
        this.workload = workload;
        giveBack();
    }

    void takeAway() {
        List<Partition> known = List.copyOf(client.leaders().keySet());
        if (!known.isEmpty()) {
            Partition partition = known.get(client.random().nextInt(known.size()));
            List<Integer> left = new ArrayList<>(ALL);
            left.remove(/* index */ client.random().nextInt(left.size()));
            touched.add(partition);
            assign(partition, left, "replicas taken away");
        }
    }

    /**
     * Sends the requests repeatedly, because a delayed request may still remove a replica. They have no effect if all replicas are there.
     */
    private void giveBack() {
        touched.forEach(partition -> assign(partition, ALL, "replicas given back"));
        client.host().timers().schedule(Duration.ofMillis(client.random().nextInt(100, 500)), this::giveBack);
    }

    private void assign(Partition partition, List<Integer> replicas, String what) {
        AlterPartitionReassignmentsRequest request = new AlterPartitionReassignmentsRequest()
                .timeoutMs(500)
                .topics(List.of(new ReassignableTopic()
                        .name(partition.topic())
                        .partitions(List.of(new ReassignablePartition()
                                .partitionIndex(partition.number())
                                .replicas(replicas)))));
        client.connection(client.controllerOrAny())
                .ask(
                        ApiKey.ALTER_PARTITION_REASSIGNMENTS,
                        VERSION,
                        request,
                        AlterPartitionReassignmentsResponse.TYPE,
                        answer -> {
                            if (isDone(answer)) {
                                workload.count(what);
                            }
                            client.refresh();
                        });
    }

    private static boolean isDone(Optional<AlterPartitionReassignmentsResponse> answer) {
        return answer.stream()
                .filter(response -> response.errorCode() == ErrorCode.NONE.code())
                .flatMap(response -> response.responses().stream())
                .flatMap(topic -> topic.partitions().stream())
                .anyMatch(partition -> partition.errorCode() == ErrorCode.NONE.code());
    }
}
