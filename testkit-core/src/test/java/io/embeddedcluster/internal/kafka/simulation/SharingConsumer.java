package io.embeddedcluster.internal.kafka.simulation;

import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.record.RecordBatch;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.ShareFetchRequest;
import io.embeddedcluster.internal.kafka.wire.message.ShareFetchRequest.AcknowledgementBatch;
import io.embeddedcluster.internal.kafka.wire.message.ShareFetchRequest.FetchPartition;
import io.embeddedcluster.internal.kafka.wire.message.ShareFetchRequest.FetchTopic;
import io.embeddedcluster.internal.kafka.wire.message.ShareFetchRequest.ForgottenTopic;
import io.embeddedcluster.internal.kafka.wire.message.ShareFetchResponse;
import io.embeddedcluster.internal.kafka.wire.message.ShareFetchResponse.AcquiredRecords;
import io.embeddedcluster.internal.kafka.wire.message.ShareFetchResponse.PartitionData;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * A member of a share group. It accepts most records, releases some, rejects a few, and never gets through a poison record. While there
 * are faults it also forgets records, and acknowledges records that it does not have.
 */
final class SharingConsumer implements GroupMember, GroupMembership.Worker {

    static final byte ACCEPT = 1;
    static final byte RELEASE = 2;
    static final byte REJECT = 3;

    private static final short VERSION = 2;
    private static final byte RENEW = 4;
    private static final int MAX_WAIT_MILLIS = 80;

    private final BrokerClient client;
    private final ShareMembership membership;
    private final SharePromises promises;
    private final Workload workload;
    private final RandomGenerator random;
    private List<Partition> assigned = List.of();

    SharingConsumer(BrokerClient client, SharePromises promises, Workload workload) {
        this.client = client;
        this.promises = promises;
        this.workload = workload;
        random = client.random();
        membership = new ShareMembership(client, ShareSimulation.GROUP, ShareSimulation.TOPIC, this);
        membership.join();
        IntStream.rangeClosed(1, BrokerWorld.BROKERS).forEach(nodeId -> new Session(nodeId).poll());
    }

    @Override
    public GroupMembership membership() {
        return membership;
    }

    @Override
    public Map<Partition, Long> committed() {
        return Map.of();
    }

    @Override
    public void begin(MemberGeneration generation, List<Partition> partitions) {
        assigned = partitions;
    }

    @Override
    public void finish(Runnable done) {
        done.run();
    }

    @Override
    public void drop() {
        assigned = List.of();
    }

    /** The share session with one broker, on a connection of its own. */
    private final class Session {

        private final int nodeId;
        private final Set<Partition> fetched = new TreeSet<>();
        private final Map<Partition, SortedMap<Long, Byte>> decided = new TreeMap<>();
        private @Nullable SimulatedConnection connection;
        private int epoch;

        Session(int nodeId) {
            this.nodeId = nodeId;
        }

        void poll() {
            List<Partition> led = assigned.stream()
                    .filter(partition -> client.leader(partition)
                            .filter(leader -> leader.nodeId() == nodeId)
                            .isPresent())
                    .toList();
            if (led.isEmpty() && decided.isEmpty()) {
                pollLater();
                return;
            }
            if (connection == null) {
                connection = new SimulatedConnection(client.host(), nodeId, () -> connection = null);
                epoch = 0;
            }
            if (epoch == 0) {
                decided.clear();
                fetched.clear();
            }
            Map<Partition, SortedMap<Long, Byte>> sent = new TreeMap<>(decided);
            decided.clear();
            sent.forEach((partition, types) ->
                    types.forEach((offset, type) -> promises.sent(membership.memberId, partition, offset, type)));
            connection.ask(ApiKey.SHARE_FETCH, VERSION, request(led, sent), ShareFetchResponse.TYPE, answer -> {
                ShareFetchResponse response = answer.filter(given -> given.errorCode() == ErrorCode.NONE.code())
                        .orElse(null);
                epoch = response == null ? 0 : epoch + 1;
                if (response != null) {
                    response.responses()
                            .forEach(topic -> topic.partitions()
                                    .forEach(data -> answered(
                                            new Partition(
                                                    topic.topicId(), ShareSimulation.TOPIC, data.partitionIndex()),
                                            data,
                                            sent)));
                }
                pollLater();
            });
        }

        /** Some records take so long that their leader is replaced meanwhile. */
        private void pollLater() {
            boolean isSlow = !decided.isEmpty() && !workload.isQuiet() && random.nextInt(4) == 0;
            client.host().timers().schedule(Duration.ofMillis(random.nextInt(5, isSlow ? 500 : 60)), this::poll);
        }

        private ShareFetchRequest request(List<Partition> led, Map<Partition, SortedMap<Long, Byte>> sent) {
            ShareFetchRequest request = new ShareFetchRequest()
                    .groupId(ShareSimulation.GROUP)
                    .memberId(membership.memberId)
                    .shareSessionEpoch(epoch);
            if (sent.values().stream().anyMatch(types -> types.containsValue(RENEW))) {
                request.isRenewAck(true).maxBytes(0);
            } else {
                request.maxWaitMs(MAX_WAIT_MILLIS)
                        .minBytes(1)
                        .maxRecords(random.nextInt(1, 12))
                        .batchSize(4)
                        .shareAcquireMode((byte) random.nextInt(2));
            }
            fetched.addAll(led);
            fetched.addAll(sent.keySet());
            for (Partition partition : fetched) {
                FetchPartition named = new FetchPartition().partitionIndex(partition.number());
                sent.getOrDefault(partition, new TreeMap<>())
                        .forEach((offset, type) -> named.acknowledgementBatches()
                                .add(new AcknowledgementBatch()
                                        .firstOffset(offset)
                                        .lastOffset(offset)
                                        .acknowledgeTypes(List.of(type))));
                request.topics()
                        .add(new FetchTopic().topicId(partition.topicId()).partitions(List.of(named)));
                if (!led.contains(partition)) {
                    request.forgottenTopicsData()
                            .add(new ForgottenTopic()
                                    .topicId(partition.topicId())
                                    .partitions(List.of(partition.number())));
                }
            }
            fetched.retainAll(led);
            return request;
        }

        private void answered(Partition partition, PartitionData data, Map<Partition, SortedMap<Long, Byte>> sent) {
            if (data.errorCode() != ErrorCode.NONE.code()) {
                client.refresh();
            }
            if (sent.containsKey(partition)) {
                workload.count("acknowledgements with " + ErrorCode.of(data.acknowledgeErrorCode()));
                if (data.acknowledgeErrorCode() == ErrorCode.NONE.code()) {
                    sent.get(partition).forEach((offset, type) -> confirmed(partition, offset, type));
                }
            }
            for (AcquiredRecords range : data.acquiredRecords()) {
                promises.delivered(
                        partition, range, RecordBatch.split(data.records().bytes()));
                LongStream.rangeClosed(range.firstOffset(), range.lastOffset())
                        .forEach(offset -> decide(partition, offset));
            }
            if (!data.acquiredRecords().isEmpty() && !workload.isQuiet() && random.nextInt(15) == 0) {
                workload.count("acknowledgements of foreign records");
                decided.put(
                        partition,
                        new TreeMap<>(
                                Map.of(Math.max(0, data.acquiredRecords().get(0).firstOffset() - 1), ACCEPT)));
            }
        }

        private void confirmed(Partition partition, long offset, byte type) {
            if (type == RENEW) {
                workload.count("renewals");
                decide(partition, offset);
            } else if (type != RELEASE) {
                promises.confirmed(nodeId, membership.memberId, partition, offset);
            }
        }

        private void decide(Partition partition, long offset) {
            int luck = workload.isQuiet() ? Integer.MAX_VALUE : random.nextInt(40);
            if (luck > 0) {
                decided.computeIfAbsent(partition, key -> new TreeMap<>()).put(offset, typeOf(offset, luck));
            }
        }

        private static byte typeOf(long offset, int luck) {
            if (offset % 17 == 3 || luck < 4) {
                return RELEASE;
            }
            if (luck == 4) {
                return RENEW;
            }
            return offset % 13 == 5 ? REJECT : ACCEPT;
        }
    }
}
