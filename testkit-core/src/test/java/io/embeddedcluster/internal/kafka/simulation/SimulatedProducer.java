package io.embeddedcluster.internal.kafka.simulation;

import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.record.RecordBatch;
import io.embeddedcluster.internal.kafka.record.RecordBatchBuilder;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.Records;
import io.embeddedcluster.internal.kafka.wire.message.InitProducerIdRequest;
import io.embeddedcluster.internal.kafka.wire.message.InitProducerIdResponse;
import io.embeddedcluster.internal.kafka.wire.message.ProduceRequest;
import io.embeddedcluster.internal.kafka.wire.message.ProduceRequest.PartitionProduceData;
import io.embeddedcluster.internal.kafka.wire.message.ProduceRequest.TopicProduceData;
import io.embeddedcluster.internal.kafka.wire.message.ProduceResponse;
import io.embeddedcluster.internal.kafka.wire.message.ProduceResponse.PartitionProduceResponse;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A producer that writes to every partition that it knows, with acks 0, 1 or all. An idempotent one has up to five batches in flight, and
 * sends them again in their order until each is acknowledged.
 *
 * <p>Unlike Kafka's producer, it has one producer id for each partition, and never gives up.
 */
final class SimulatedProducer {

    private static final short VERSION = 13;
    private static final short INIT_VERSION = 4;
    private static final int IN_FLIGHT = 5;
    private static final short ALL = -1;
    private static final Duration RETRY_PAUSE = Duration.ofMillis(40);

    private final BrokerClient client;
    private final Workload workload;
    private final Promises promises;
    private final short acks;
    private final boolean isIdempotent;
    private final Map<Partition, PartitionQueue> queues = new TreeMap<>();

    SimulatedProducer(BrokerClient client, Workload workload, Promises promises, short acks, boolean isIdempotent) {
        this.client = client;
        this.workload = workload;
        this.promises = promises;
        this.acks = acks;
        this.isIdempotent = isIdempotent;
        work();
    }

    private void work() {
        queues.keySet().removeIf(partition -> !client.leaders().containsKey(partition));
        client.leaders().keySet().stream()
                .filter(partition -> !partition.topic().equals(TopicPlan.RESULTS))
                .forEach(partition -> queues.computeIfAbsent(partition, PartitionQueue::new));
        if (!workload.isQuiet()) {
            queues.values().stream()
                    .filter(queue -> client.random().nextInt(3) == 0)
                    .forEach(PartitionQueue::produce);
        }
        queues.values().forEach(PartitionQueue::pump);
        client.host().timers().schedule(Duration.ofMillis(client.random().nextInt(20, 90)), this::work);
    }

    /** {@return whether each batch is acknowledged} */
    boolean isDrained() {
        return queues.values().stream().allMatch(queue -> queue.unacknowledged.isEmpty());
    }

    /** One batch, until it is acknowledged. */
    private static final class Batch {

        private final RecordBatch content;
        private boolean isInFlight;
        /** Whether all batches before it were acknowledged when it was last sent. */
        private boolean wasSentFirst;
        /** The broker to which it was last sent, and the newest epoch in which that broker led then. */
        private int sentTo;

        private int leaderEpoch;
        /** Whether it was sent before, and was refused or not answered. */
        private boolean isRetried;
        /** How many later batches of its partition there are. */
        private int successorCount;

        Batch(RecordBatch content) {
            this.content = content;
        }
    }

    /** The batches for one partition. */
    private final class PartitionQueue {

        private final Partition partition;
        private final ArrayDeque<Batch> unacknowledged = new ArrayDeque<>();
        private long producerId = RecordBatch.NO_PRODUCER_ID;
        private short producerEpoch;
        private int nextSequence;
        /** Whether the partition knows this producer. */
        private boolean hasBegun;

        private boolean asksForId;
        private boolean isPausing;

        PartitionQueue(Partition partition) {
            this.partition = partition;
        }

        void produce() {
            if (isIdempotent && producerId == RecordBatch.NO_PRODUCER_ID) {
                askForId();
                return;
            }
            if (unacknowledged.size() >= (isIdempotent ? IN_FLIGHT : 1)) {
                return;
            }
            RecordBatchBuilder builder = new RecordBatchBuilder();
            int count = client.random().nextInt(1, 4);
            if (isIdempotent) {
                builder.producer(producerId, producerEpoch, nextSequence);
                nextSequence += count;
            }
            for (int i = 0; i < count; i++) {
                String key = "key-" + client.random().nextInt(5);
                String value = client.random().nextInt(10) == 0 ? null : workload.nextValue();
                builder.add(client.host().clock().wallMillis(), key, value);
            }
            unacknowledged.forEach(earlier -> earlier.successorCount++);
            unacknowledged.add(new Batch(builder.build()));
        }

        private void askForId() {
            if (asksForId) {
                return;
            }
            asksForId = true;
            client.connection(client.anyBroker())
                    .ask(
                            ApiKey.INIT_PRODUCER_ID,
                            INIT_VERSION,
                            new InitProducerIdRequest()
                                    .transactionalId(null)
                                    .producerId(-1)
                                    .producerEpoch((short) -1),
                            InitProducerIdResponse.TYPE,
                            answer -> {
                                asksForId = false;
                                answer.filter(given -> given.errorCode() == ErrorCode.NONE.code())
                                        .ifPresent(given -> {
                                            producerId = given.producerId();
                                            producerEpoch = given.producerEpoch();
                                            nextSequence = 0;
                                        });
                            });
        }

        /**
         * Sends the batches that are not in flight, in order. As in Kafka's client, a batch that is sent again waits until all batches
         * before it are acknowledged. The first batch must be acknowledged before any other is sent: a leader that does not know the
         * producer accepts any sequence, so it could refuse the first batch and accept the second.
         */
        void pump() {
            if (isPausing || unacknowledged.isEmpty()) {
                return;
            }
            int leader =
                    client.leader(partition).map(BrokerClient.Leader::nodeId).orElse(-1);
            if (leader < 0) {
                client.refresh();
                return;
            }
            for (Batch batch : unacknowledged) {
                boolean isFirst = batch == unacknowledged.peekFirst();
                if (!batch.isInFlight && !isFirst && (batch.isRetried || !hasBegun)) {
                    break;
                }
                if (!batch.isInFlight) {
                    send(batch, leader);
                }
            }
            if (acks == 0) {
                unacknowledged.clear();
            }
        }

        private void send(Batch batch, int nodeId) {
            batch.isInFlight = true;
            batch.wasSentFirst = batch == unacknowledged.peekFirst();
            batch.sentTo = nodeId;
            batch.leaderEpoch = promises.newestEpochLedBy(nodeId, partition);
            TopicProduceData topic = new TopicProduceData().topicId(partition.topicId());
            topic.partitionData()
                    .add(new PartitionProduceData()
                            .index(partition.number())
                            .records(Records.of(batch.content.bytes())));
            ProduceRequest request = new ProduceRequest().acks(acks).timeoutMs(500);
            request.topicData().add(topic);
            workload.count("produces with acks=" + acks + (isIdempotent ? ", idempotent" : ""));
            if (acks == 0) {
                client.connection(nodeId).sendWithoutResponse(ApiKey.PRODUCE, VERSION, request);
            } else {
                client.connection(nodeId)
                        .ask(ApiKey.PRODUCE, VERSION, request, ProduceResponse.TYPE, answer -> answered(batch, answer));
            }
        }

        private void answered(Batch batch, Optional<ProduceResponse> answer) {
            batch.isInFlight = false;
            if (queues.get(partition) != this || !unacknowledged.contains(batch)) {
                return;
            }
            PartitionProduceResponse returned = answer.map(response ->
                            response.responses().get(0).partitionResponses().get(0))
                    .orElse(null);
            ErrorCode error = returned == null ? null : ErrorCode.of(returned.errorCode());
            if (returned != null && error == ErrorCode.NONE) {
                unacknowledged.remove(batch);
                hasBegun = true;
                workload.count("batches acknowledged");
                if (acks == ALL) {
                    promises.produceAcknowledged(partition, returned.baseOffset(), batch.content);
                }
                pump();
                return;
            }
            workload.count("produces refused or lost");
            if (error == ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER && batch.wasSentFirst) {
                if (batch.successorCount >= IN_FLIGHT && !promises.isUncleanAllowed(partition)) {
                    // Later batches were acknowledged while this response was missing, and a leader remembers only
                    // five.
                    unacknowledged.remove(batch);
                    pump();
                    return;
                }
                promises.producerRefused(partition, batch.sentTo, batch.leaderEpoch, batch.content);
                if (promises.isUncleanAllowed(partition)) {
                    beginAnew();
                    return;
                }
            }
            batch.isRetried = true;
            client.refresh();
            isPausing = true;
            client.host().timers().schedule(RETRY_PAUSE, () -> {
                isPausing = false;
                pump();
            });
        }

        /** After an unclean election, the partition may have lost acknowledged batches of this producer. */
        private void beginAnew() {
            unacknowledged.clear();
            producerId = RecordBatch.NO_PRODUCER_ID;
            hasBegun = false;
        }
    }
}
