package io.embeddedcluster.internal.kafka.handler.records;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import io.embeddedcluster.internal.kafka.coordinator.transaction.ProducerIdentity;
import io.embeddedcluster.internal.kafka.coordinator.transaction.TransactionVerifier;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.record.RecordBatch;
import io.embeddedcluster.internal.kafka.replication.ReplicaAppender;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.wire.message.ProduceRequest;
import java.time.Duration;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Checks that a partition belongs to the producer's transaction before transactional records are appended. It asks the transaction
 * coordinator only once for each partition and transaction. After that, the log shows it.
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-890%3A+Transactions+Server-Side+Defense KIP-890
 */
final class TransactionGate {

    /** From this version on, the leader adds partitions to the transaction instead of the producer. */
    private static final short FIRST_VERSION_THAT_ADDS = 12;

    private static final short FIRST_VERSION_WITH_ABORTABLE = 11;

    private final Host host;
    private final ReplicaAppender appender;
    private final TransactionVerifier verifier;
    private final Supplier<BrokerConfig> config;

    /** @param config returns the broker's present configs */
    TransactionGate(Host host, ReplicaAppender appender, TransactionVerifier verifier, Supplier<BrokerConfig> config) {
        this.host = host;
        this.appender = appender;
        this.verifier = verifier;
        this.config = config;
    }

    /**
     * Finds the batches that must not be appended. If the producer's last transaction is still ending, the request waits here for some
     * time, because a retry of the producer would take longer.
     *
     * @param batches the batch for each partition; batches without a transaction are always allowed
     * @param callback gets the errors of the refused batches
     */
    void verify(
            Request<ProduceRequest, ?> request,
            SortedMap<TopicPartition, RecordBatch> batches,
            Consumer<SortedMap<TopicPartition, ErrorCode>> callback) {
        int maxMillis = config.get().intValue("add.partitions.to.txn.retry.backoff.max.ms");
        attempt(request, batches, host.clock().millis() + maxMillis, callback);
    }

    private void attempt(
            Request<ProduceRequest, ?> request,
            SortedMap<TopicPartition, RecordBatch> batches,
            long deadlineMillis,
            Consumer<SortedMap<TopicPartition, ErrorCode>> callback) {
        verifyOnce(request, batches, refused -> {
            boolean isLastEnding = request.version() >= FIRST_VERSION_THAT_ADDS
                    && refused.containsValue(ErrorCode.CONCURRENT_TRANSACTIONS);
            if (isLastEnding && host.clock().millis() < deadlineMillis) {
                host.timers()
                        .schedule(
                                Duration.ofMillis(config.get().intValue("add.partitions.to.txn.retry.backoff.ms")),
                                request.later(() -> attempt(request, batches, deadlineMillis, callback)));
            } else {
                callback.accept(refused);
            }
        });
    }

    private void verifyOnce(
            Request<ProduceRequest, ?> request,
            SortedMap<TopicPartition, RecordBatch> batches,
            Consumer<SortedMap<TopicPartition, ErrorCode>> callback) {
        boolean adds = request.version() >= FIRST_VERSION_THAT_ADDS;
        SortedMap<TopicPartition, ErrorCode> refused = new TreeMap<>();
        SortedMap<TopicPartition, OptionalLong> unknown = new TreeMap<>();
        ProducerIdentity producer = ProducerIdentity.NONE;
        for (var entry : batches.entrySet()) {
            RecordBatch batch = entry.getValue();
            if (!batch.isTransactional()
                    || appender.isInTransaction(entry.getKey(), batch.producerId(), batch.producerEpoch())) {
                continue;
            }
            ErrorCode leadership = appender.checkLeadership(entry.getKey());
            if (leadership != ErrorCode.NONE) {
                // The log of a follower is behind, so it does not show what belongs to the transaction.
                refused.put(entry.getKey(), leadership);
            } else if (adds && appender.awaitsMarkerBefore(entry.getKey(), batch.producerId(), batch.producerEpoch())) {
                // The marker may be written before the coordinator gets the question. Then it would add the partition
                // to the next transaction.
                refused.put(entry.getKey(), ErrorCode.CONCURRENT_TRANSACTIONS);
            } else {
                producer = new ProducerIdentity(batch.producerId(), batch.producerEpoch());
                unknown.put(entry.getKey(), appender.lastMarker(entry.getKey(), batch.producerId()));
            }
        }
        String transactionalId = request.body().transactionalId();
        boolean isVerificationOn = adds || config.get().booleanValue("transaction.partition.verification.enable");
        if (unknown.isEmpty() || transactionalId == null || !isVerificationOn) {
            callback.accept(refused);
            return;
        }
        long producerId = producer.id();
        verifier.verify(transactionalId, producer, new TreeSet<>(unknown.keySet()), adds, request.later(results -> {
            results.forEach((partition, error) -> {
                boolean hasEndedMeanwhile =
                        !appender.lastMarker(partition, producerId).equals(unknown.get(partition));
                ErrorCode known = error == ErrorCode.NONE && hasEndedMeanwhile ? ErrorCode.INVALID_TXN_STATE : error;
                if (known == ErrorCode.NONE
                        && adds
                        && Objects.requireNonNull(batches.get(partition)).baseSequence() != 0
                        && !appender.knowsSequence(partition, producerId)) {
                    // The batch before this one was refused, and the producer will send it again.
                    known = ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER;
                }
                ErrorCode leadership = appender.checkLeadership(partition);
                if (leadership != ErrorCode.NONE) {
                    refused.put(partition, leadership);
                } else if (known != ErrorCode.NONE) {
                    refused.put(partition, forClient(known, request.version()));
                }
            });
            callback.accept(refused);
        }));
    }

    /** Returns the error after which the producer does the right thing: it retries if the coordinator may answer soon. */
    private static ErrorCode forClient(ErrorCode error, short version) {
        return switch (error) {
            case COORDINATOR_LOAD_IN_PROGRESS, COORDINATOR_NOT_AVAILABLE, NOT_COORDINATOR ->
                ErrorCode.NOT_ENOUGH_REPLICAS;
            case CONCURRENT_TRANSACTIONS -> version < FIRST_VERSION_THAT_ADDS ? ErrorCode.NOT_ENOUGH_REPLICAS : error;
            case TRANSACTION_ABORTABLE -> version < FIRST_VERSION_WITH_ABORTABLE ? ErrorCode.INVALID_TXN_STATE : error;
            case PRODUCER_FENCED -> ErrorCode.INVALID_PRODUCER_EPOCH;
            default -> error;
        };
    }
}
