package io.embeddedcluster.internal.kafka.simulation;

import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.record.LogRecord;
import io.embeddedcluster.internal.kafka.record.RecordBatch;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.FetchRequest;
import io.embeddedcluster.internal.kafka.wire.message.FetchRequest.FetchPartition;
import io.embeddedcluster.internal.kafka.wire.message.FetchRequest.FetchTopic;
import io.embeddedcluster.internal.kafka.wire.message.FetchResponse;
import io.embeddedcluster.internal.kafka.wire.message.FetchResponse.AbortedTransaction;
import io.embeddedcluster.internal.kafka.wire.message.FetchResponse.PartitionData;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Reads the committed records of one partition from an offset on, like a consumer with {@code isolation.level=read_committed}. */
final class PartitionReader {

    private static final short VERSION = 13;
    private static final int NO_SESSION = -1;
    private static final int MAX_BYTES = 1 << 20;
    /** A fetch returns at least one whole batch, however small its limit is. So each fetch returns one batch. */
    private static final int ONE_BATCH = 1;

    private static final int MAX_WAIT_MILLIS = 40;
    private static final byte READ_COMMITTED = 1;
    private static final Duration RETRY_PAUSE = Duration.ofMillis(25);

    private final BrokerClient client;
    private final Partition partition;
    /** The producers with an aborted transaction whose marker has not been read yet. */
    private final TreeSet<Long> aborted = new TreeSet<>();

    private long position;

    PartitionReader(BrokerClient client, Partition partition, long position) {
        this.client = client;
        this.partition = partition;
        this.position = position;
    }

    Partition partition() {
        return partition;
    }

    /** {@return the offset of the next record to read} */
    long position() {
        return position;
    }

    /** Sends one fetch. The callback gets the records, possibly none. */
    void poll(Consumer<List<LogRecord>> callback) {
        BrokerClient.Leader leader = client.leader(partition).orElse(null);
        if (leader == null) {
            giveUp(callback);
            return;
        }
        FetchTopic topic = new FetchTopic().topicId(partition.topicId());
        topic.partitions()
                .add(new FetchPartition()
                        .partition(partition.number())
                        .currentLeaderEpoch(leader.epoch())
                        .fetchOffset(position)
                        .partitionMaxBytes(ONE_BATCH));
        FetchRequest request = new FetchRequest()
                .replicaId(-1)
                .maxWaitMs(MAX_WAIT_MILLIS)
                .minBytes(1)
                .maxBytes(MAX_BYTES)
                .isolationLevel(READ_COMMITTED)
                .sessionEpoch(NO_SESSION);
        request.topics().add(topic);
        client.connection(leader.nodeId())
                .ask(
                        ApiKey.FETCH,
                        VERSION,
                        request,
                        FetchResponse.TYPE,
                        answer -> answer.filter(fetched -> !fetched.responses().isEmpty())
                                .map(fetched ->
                                        fetched.responses().get(0).partitions().get(0))
                                .filter(data -> data.errorCode() == ErrorCode.NONE.code())
                                .ifPresentOrElse(data -> callback.accept(read(data)), () -> giveUp(callback)));
    }

    private void giveUp(Consumer<List<LogRecord>> callback) {
        client.refresh();
        client.host().timers().schedule(RETRY_PAUSE, () -> callback.accept(List.of()));
    }

    private List<LogRecord> read(PartitionData data) {
        List<LogRecord> records = new ArrayList<>();
        if (data.records() == null) {
            return records;
        }
        List<AbortedTransaction> returned = data.abortedTransactions() == null ? List.of() : data.abortedTransactions();
        Queue<AbortedTransaction> next = new ArrayDeque<>(returned.stream()
                .sorted(Comparator.comparingLong(AbortedTransaction::firstOffset))
                .toList());
        for (RecordBatch batch : RecordBatch.split(data.records().bytes())) {
            while (!next.isEmpty() && next.element().firstOffset() <= batch.lastOffset()) {
                aborted.add(next.remove().producerId());
            }
            if (batch.isControl()) {
                aborted.remove(batch.producerId());
            } else if (!batch.isTransactional() || !aborted.contains(batch.producerId())) {
                batch.records().stream()
                        .filter(record -> record.offset() >= position)
                        .forEach(records::add);
            }
            position = Math.max(position, batch.lastOffset() + 1);
        }
        return records;
    }
}
