package io.embeddedcluster;

import io.embeddedcluster.internal.engine.DeadlineException;
import io.embeddedcluster.internal.engine.DurationText;
import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.engine.kafka.KafkaEngine;
import io.embeddedcluster.internal.fault.Durations;
import io.embeddedcluster.internal.traffic.Disturbances;
import io.embeddedcluster.internal.traffic.Ledger;
import io.embeddedcluster.internal.traffic.Numbering;
import io.embeddedcluster.internal.traffic.Position;
import io.embeddedcluster.internal.traffic.Reader;
import io.embeddedcluster.internal.traffic.Sender;
import io.embeddedcluster.internal.traffic.TopicLog;
import io.embeddedcluster.internal.traffic.TrafficConfigs;
import io.embeddedcluster.internal.traffic.Verdict;
import io.embeddedcluster.world.ClusterStateException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Numbered records that a producer sends and a consumer reads in the background, while the test injects faults. Both are clients of your
 * own version of {@code kafka-clients}. The records are strings, with one key for each partition. Records of other producers do not count.
 *
 * <pre>{@code
 * try (Traffic traffic = cluster.traffic("orders").producerConfig(MyApp.producerProperties()).start()) {
 *     cluster.leaderOf("orders", 0).kill();
 *     traffic.awaitProgress();
 *     traffic.stop().check().nothingLost().nothingDoubled().inOrderPerKey();
 * }
 * }</pre>
 *
 * <p>The topic must exist. The traffic can share it with your application, but your own consumers then also receive the
 * numbered records.
 *
 * <p>Threading: any thread but an event loop.
 */
public final class Traffic implements AutoCloseable {

    /** If the consumer gets no further record for so long, the log decides. With {@code acks=0}, a record is still on its way for a moment. */
    private static final Duration QUIET = Duration.ofMillis(500);

    private static final Duration LONGEST_REQUEST_TIMEOUT = Duration.ofMinutes(1);

    record Spec(
            TrafficTopic written,
            TrafficTopic read,
            Map<String, Object> producerConfig,
            Map<String, Object> consumerConfig,
            int recordsPerSecond) {

        boolean readsCopies() {
            return !read.equals(written);
        }

        /** {@return the longer timeout of both clients, up to a limit} */
        Duration requestTimeout() {
            Duration longer = Collections.max(List.of(
                    TrafficConfigs.requestTimeout(producerConfig), TrafficConfigs.requestTimeout(consumerConfig)));
            return Collections.min(List.of(longer, LONGEST_REQUEST_TIMEOUT));
        }
    }

    private final Spec spec;
    private final KafkaEngine engine;
    private final long beginMicros;
    private final Numbering numbering;
    private final Ledger ledger;
    private final Sender sender;
    private final Reader reader;
    private volatile boolean hasEnded;
    private @Nullable TrafficReport report;

    private Traffic(Spec spec) {
        TrafficTopic written = spec.written();
        TrafficTopic read = spec.read();
        this.spec = spec;
        this.engine = written.engine();
        this.beginMicros = engine.journal().nowMicros();
        this.numbering = Numbering.forPartitions(
                written.cluster().topic(written.name()).partitions().size());
        Map<String, Object> producerConfig = written.configs(numbering).producer(spec.producerConfig());
        Map<Integer, Long> startOffsets = read.awaitEndOffsets();
        this.ledger = new Ledger(numbering, written.label(), read.label(), engine.journal());
        IntSupplier partitionCount = spec.readsCopies() ? startOffsets::size : ledger::partitionCount;
        this.reader = new Reader(
                new Reader.Source(read.name(), startOffsets, partitionCount),
                read.configs(numbering).consumer(spec.consumerConfig()),
                ledger,
                read.engine());
        reader.start();
        try {
            this.sender = new Sender(written.name(), spec.recordsPerSecond(), producerConfig, ledger, engine);
        } catch (RuntimeException refusal) {
            reader.close();
            throw refusal;
        }
        sender.start();
    }

    static Traffic start(Spec spec) {
        Traffic traffic = new Traffic(spec);
        try {
            traffic.awaitFirstRecords();
            return traffic;
        } catch (RuntimeException stuck) {
            traffic.close();
            throw stuck;
        }
    }

    private void awaitFirstRecords() {
        await(engine.waitLimit(), () -> progressOf(0), () -> {
            sender.refusal().ifPresent(refusal -> {
                throw new ClusterStateException(this + ": the producer cannot send: " + refusal, refusal);
            });
            return hasProgress(0);
        });
    }

    /**
     * Waits until each partition has a record that was sent after this call, was acknowledged, and was read.
     *
     * <p>If a partition has no leader, the wait fails after 30 seconds. If all partitions have a leader, it lasts
     * longer, because a client notices a paused or silent broker only after its {@code request.timeout.ms}. The extra
     * time is twice this timeout, but at most two minutes. With Kafka's default of 30 seconds, the wait fails after 90
     * seconds.
     *
     * @throws ClusterStateException if a partition stands still, or if an exception has ended the consumer
     * @throws IllegalStateException if the traffic has ended
     */
    public void awaitProgress() {
        int next = ledger.sentCount();
        awaitClients(() -> progressOf(next), () -> hasProgress(next));
    }

    /** As {@link #awaitProgress}, with a fixed deadline in real time. */
    public void awaitProgressWithin(Duration timeout) {
        Durations.requirePositive("timeout", timeout);
        int next = ledger.sentCount();
        await(timeout, () -> progressOf(next), () -> hasProgress(next));
    }

    private boolean hasProgress(int firstNumber) {
        return ledger.partitionsWithoutProgress(firstNumber).isEmpty();
    }

    private String progressOf(int firstNumber) {
        return "a new record is acknowledged and read in the partitions "
                + ledger.partitionsWithoutProgress(firstNumber) + " of topic "
                + spec.read().name();
    }

    /**
     * Stops sending, waits for the records on their way, compares them with the logs of the leaders, and closes the clients. Each wait
     * has the deadline of {@link #awaitProgress}. A second call returns the same report.
     *
     * <p>Let the cluster recover before this call: each partition must have a leader that can replicate its records.
     * Without such a leader, the method cannot find out whether the last records are lost or only late, and fails after
     * 30 seconds.
     *
     * @throws ClusterStateException if the fate of some records stays open, for example because their partition has no leader
     * @throws IllegalStateException if the traffic was closed without a report
     */
    public synchronized TrafficReport stop() {
        if (report == null) {
            requireRunning();
            try {
                sender.endSending();
                report = finish();
            } finally {
                close();
            }
        }
        return report;
    }

    private TrafficReport finish() {
        awaitClients(
                () -> "the producer has an answer for its last " + ledger.pendingCount() + " records",
                () -> ledger.pendingCount() == 0);
        awaitReadsWhileTheyCome();
        TopicLog log = spec.read().awaitLog(numbering);
        List<Position> unread = ledger.unreadIn(log);
        awaitClients(
                () -> "the consumer has reached the end of topic " + spec.read().name(),
                () -> unread.stream().allMatch(reader::isBeyond));
        spec.written().leaders().forEach(sender::noteLeader); // the producer may not know the last election yet
        Disturbances faults =
                new Disturbances(engine.journal(), spec.read().engine().journal(), beginMicros);
        Verdict verdict = new Verdict(spec.written().name(), spec.read().name(), ledger, log, faults);
        return new TrafficReport(spec.written(), verdict, ledger.longestPauses(), sender);
    }

    /** No broker knows whether a copy is still on its way, so a missing copy gets the whole deadline. */
    private void awaitReadsWhileTheyCome() {
        Duration quiet = spec.readsCopies() ? engine.waitLimit() : QUIET;
        boolean isReading = true;
        while (isReading && ledger.unreadCount() > 0) {
            int unread = ledger.unreadCount();
            isReading = unread == 0 || holdsWithin(quiet, () -> ledger.unreadCount() < unread);
        }
    }

    /** A client can wait for a paused leader, and then ask the same broker for the new leader. */
    private void awaitClients(Supplier<String> what, BooleanSupplier condition) {
        Duration limit = engine.waitLimit();
        if (holdsWithin(limit, condition)) {
            return;
        }
        Duration more = spec.written().hasLeaders() && spec.read().hasLeaders()
                ? spec.requestTimeout().multipliedBy(2)
                : Duration.ZERO;
        if (!holdsWithin(more, condition)) {
            throw inVain(limit.plus(more), what.get());
        }
    }

    private void await(Duration timeout, Supplier<String> what, BooleanSupplier condition) {
        if (!holdsWithin(timeout, condition)) {
            throw inVain(timeout, what.get());
        }
    }

    private ClusterStateException inVain(Duration timeout, String what) {
        return new ClusterStateException(
                "waited " + DurationText.of(timeout) + " until " + what + ", in vain\n" + this + "\n"
                        + sender.lastFailure()
                                .map(failure -> "last exception of the producer: " + failure + "\n")
                                .orElse("")
                        + spec.written().cluster().describe(),
                new DeadlineException());
    }

    private boolean holdsWithin(Duration timeout, BooleanSupplier condition) {
        return Polling.await("the traffic goes on", timeout, () -> {
            requireRunning();
            return condition.getAsBoolean();
        });
    }

    private void requireRunning() {
        if (hasEnded) {
            throw new IllegalStateException(this + ": the traffic has ended");
        }
        engine.requireOpen();
        spec.read().engine().requireOpen();
        sender.end().ifPresent(failure -> {
            throw new ClusterStateException(this + ": the producer has ended: " + failure, failure);
        });
        reader.end().ifPresent(failure -> {
            throw new ClusterStateException(this + ": the consumer has ended: " + failure, failure);
        });
    }

    /** {@return the topic, and how many records were sent, acknowledged and read so far} */
    @Override
    public String toString() {
        return "traffic on " + spec.written().name() + " (" + ledger + ")";
    }

    /** Closes both clients at once, without a report. A second call does nothing. The end of the cluster also closes the clients. */
    @Override
    public void close() {
        hasEnded = true;
        try {
            sender.close();
        } finally {
            reader.close();
        }
    }
}
