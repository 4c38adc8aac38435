package io.embeddedcluster.internal.traffic;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.engine.Engine;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.errors.RetriableException;
import org.jspecify.annotations.Nullable;

/** Sends the records of a traffic at a steady rate, on its own thread. The producer chooses the partitions. Threading: any thread. */
public final class Sender implements AutoCloseable {

    /**
     * The number of records that the testkit's background traffic ({@code cluster.traffic(…)}) sends in all, because its check needs
     * some hundred bytes for each record. At the limit, the traffic fails, and asks for a shorter test or a lower rate.
     */
    @Limit("Checks")
    public static final int MAX_RECORDS = 1_000_000;

    private static final long MICROS_PER_SECOND = 1_000_000;
    private static final long STEP_NANOS = Duration.ofMillis(1).toNanos();

    /** After the producer has blocked, the sender makes up for at most this much time. */
    private static final long MOST_LAG_MICROS = 100_000;

    private final String topic;
    private final long microsPerRecord;
    private final Ledger ledger;
    private final Engine engine;
    private final ProducerPromises promises;
    private final KafkaProducer<String, String> producer;
    private final Map<Integer, Integer> leaders = new ConcurrentHashMap<>();
    private final SortedSet<Integer> movedPartitions = new ConcurrentSkipListSet<>();
    private final ClientThread thread;
    private volatile @Nullable Exception lastFailure;
    private volatile boolean isSending = true;
    private long dueMicros;

    /**
     * Creates the producer.
     *
     * @throws IllegalArgumentException if the client refuses a config
     */
    public Sender(String topic, int recordsPerSecond, Map<String, Object> configs, Ledger ledger, Engine engine) {
        this.topic = topic;
        this.microsPerRecord = MICROS_PER_SECOND / recordsPerSecond;
        this.ledger = ledger;
        this.engine = engine;
        try {
            this.promises = ProducerPromises.of(configs);
            this.producer = new KafkaProducer<>(configs);
        } catch (KafkaException refusal) {
            throw ClientThread.refused("producerConfig", refusal);
        }
        this.thread = new ClientThread(ledger.numbering().name() + "-sender", engine, this::sendDue, this::closeClient);
    }

    /** Begins to send. */
    public void start() {
        dueMicros = engine.journal().nowMicros();
        thread.start();
    }

    private void sendDue() {
        long nowMicros = engine.journal().nowMicros();
        dueMicros = Math.max(dueMicros, nowMicros - MOST_LAG_MICROS);
        while (dueMicros <= nowMicros && sendNext()) {
            dueMicros += microsPerRecord;
        }
        LockSupport.parkNanos(Math.max(STEP_NANOS, Math.min(dueMicros - nowMicros, MOST_LAG_MICROS) * 1_000));
    }

    private boolean sendNext() {
        int number = takeNumber();
        if (number < 0) {
            return false;
        }
        Numbering numbering = ledger.numbering();
        try {
            var unusedFuture = producer.send(
                    new ProducerRecord<>(topic, numbering.key(number), numbering.value(number)), (written, failure) -> {
                        if (failure == null) {
                            ledger.acknowledge(number, new Position(written.partition(), written.offset()));
                        } else {
                            fail(number, failure);
                        }
                    });
        } catch (KafkaException failure) {
            fail(number, failure);
        }
        if (numbering.keyIndex(number) == 0) {
            noteLeaders();
        }
        return true;
    }

    /** {@return -1 after {@link #endSending}} */
    private synchronized int takeNumber() {
        if (isSending && ledger.sentCount() == MAX_RECORDS) {
            throw new IllegalStateException("it has sent " + MAX_RECORDS
                    + " records, which is the limit (expected: a shorter test, or fewer recordsPerSecond)");
        }
        return isSending ? ledger.send() : -1;
    }

    private void fail(int number, Exception failure) {
        lastFailure = failure;
        ledger.fail(number, failure);
    }

    /** The producer answers from the metadata by which it has just sent a record. */
    private void noteLeaders() {
        try {
            for (PartitionInfo partition : producer.partitionsFor(topic)) {
                if (partition.leader() != null && !partition.leader().isEmpty()) {
                    noteLeader(partition.partition(), partition.leader().id());
                }
            }
        } catch (KafkaException noMetadata) {
            lastFailure = noMetadata;
        }
    }

    /** Notes the node id of a leader that a partition has had during the traffic. */
    public void noteLeader(int partition, int leader) {
        if (leaders.computeIfAbsent(partition, first -> leader) != leader) {
            movedPartitions.add(partition);
        }
    }

    /** Sends no further record. The producer goes on with the records that it has. */
    public synchronized void endSending() {
        isSending = false;
        ledger.endSending();
    }

    /** {@return what the configs leave to chance} */
    public ProducerPromises promises() {
        return promises;
    }

    /** {@return the partitions that have had more than one leader} */
    public SortedSet<Integer> movedPartitions() {
        return movedPartitions;
    }

    /** {@return the last exception that the producer has reported} */
    public Optional<Exception> lastFailure() {
        return Optional.ofNullable(lastFailure);
    }

    /** {@return the last exception, if no retry can help, as after a refused login} */
    public Optional<Exception> refusal() {
        return lastFailure().filter(failure -> !(failure instanceof RetriableException));
    }

    /** {@return the exception that has ended the thread} */
    public Optional<RuntimeException> end() {
        return thread.failure();
    }

    private void closeClient() {
        producer.close(Duration.ZERO);
    }

    /** Closes the producer at once. This also ends a call that blocks. */
    @Override
    public void close() {
        thread.stop(this::closeClient);
    }
}
