package io.embeddedcluster.internal.kafka.log;

import static io.embeddedcluster.internal.kafka.log.LogFixture.NOW;
import static io.embeddedcluster.internal.kafka.log.LogFixture.appendProduced;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.kafka.record.LogRecord;
import io.embeddedcluster.internal.kafka.record.RecordBatch;
import io.embeddedcluster.internal.kafka.record.RecordBatchBuilder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.jspecify.annotations.Nullable;

/**
 * Compares a compacted log with a model that keeps everything.
 *
 * <p>The steps are random: appends with and without transactions, cleanings, new leader epochs, truncations, crashes, clean restarts, and
 * power failures during disk syncs. After each step the log has the newest committed value of each key, and no record that was not
 * appended. It still has all records that were not committed when it was cleaned, and the same leader epochs and producer sequences as
 * before. A read-committed consumer gets all committed records that are left, and no others. A follower that copies the log has the same
 * records. jqwik prints the seed and the shortest sequence that fails.
 */
class LogCleanerModelTest {

    private static final int DELETE_RETENTION = 50;
    /** A producer without transactions. */
    private static final int PLAIN = 1;
    /** A transactional producer that gets a new epoch with each marker. The third producer keeps its epoch, as before Kafka 4. */
    private static final int WITH_NEW_EPOCHS = 2;

    private static final int PRODUCERS = 3;

    /** One offset: a record, or a marker, which has no key. */
    private record ModelRecord(
            long offset,
            int producer,
            @Nullable String key,
            @Nullable String value,
            int leaderEpoch) {

        boolean isMarker() {
            return key == null;
        }
    }

    /** One step: an action and its amount. */
    record Step(String action, int amount) {}

    private final List<ModelRecord> model = new ArrayList<>();
    /** Records without a transaction, and records of ended transactions, even if a power failure destroyed the marker. */
    private final Set<Long> decided = new TreeSet<>();

    private int leaderEpoch;
    private long now;
    private long highWatermark;

    @Property(tries = 1000)
    void newestCommittedValuesSurvive(@ForAll("steps") List<Step> steps) {
        model.clear();
        decided.clear();
        leaderEpoch = 0;
        now = NOW;
        highWatermark = 0;
        LogFixture fixture = new LogFixture();
        fixture.config = LogFixture.config(
                "internal.segment.bytes", "300",
                "cleanup.policy", "compact",
                "min.cleanable.dirty.ratio", "0",
                "delete.retention.ms", Integer.toString(DELETE_RETENTION));
        PartitionLog log = fixture.open();
        for (Step step : steps) {
            log = take(step, fixture, log);
            verify(log);
        }
        verify(copyOf(log));
    }

    private PartitionLog take(Step step, LogFixture fixture, PartitionLog log) {
        now += step.amount() % 20;
        switch (step.action()) {
            case "append" -> append(log, PLAIN, step.amount());
            case "transaction" -> append(log, WITH_NEW_EPOCHS + step.amount() % 2, step.amount());
            case "end" -> end(log, WITH_NEW_EPOCHS + step.amount() % 2);
            case "clean" -> {
                fixture.finishSyncs(step.amount() % 7);
                highWatermark += step.amount() % (log.endOffset() - highWatermark + 1);
                log.cleanIfDue(highWatermark, now, announced -> {});
            }
            case "sync" -> fixture.finishSyncs();
            case "epoch" -> log.beginLeaderEpoch(++leaderEpoch);
            case "cut" -> {
                // Another broker leads, and does not have the uncommitted records.
                log.truncateTo(highWatermark + step.amount() % (log.endOffset() - highWatermark + 1));
                endModelWith(log);
                fixture.finishSyncs(); // otherwise the truncated records may come back after a power loss
            }
            case "crash" -> {
                fixture.memory.crash();
                return fixture.open();
            }
            case "restart" -> {
                fixture.close(log);
                return fixture.open();
            }
            case "power" -> {
                fixture.finishSyncs(step.amount() % 10);
                fixture.memory.powerLoss();
                PartitionLog left = fixture.open();
                endModelWith(left);
                return left;
            }
            default -> throw new AssertionError(step);
        }
        return log;
    }

    private void endModelWith(PartitionLog log) {
        model.removeIf(record -> record.offset() >= log.endOffset());
        decided.removeIf(offset -> offset >= log.endOffset());
        highWatermark = Math.min(highWatermark, log.endOffset());
    }

    private void append(PartitionLog log, int producer, int amount) {
        RecordBatchBuilder builder =
                new RecordBatchBuilder().producer(producer, epochOf(producer), sentInEpoch(producer));
        if (producer != PLAIN) {
            builder.transactional();
        }
        for (int i = 0; i <= amount % 3; i++) {
            String key = "key-" + (amount + i) % 4;
            String value = amount % 5 == 0 ? null : "value-" + model.size();
            builder.add(now, key, value);
            if (producer == PLAIN) {
                decided.add((long) model.size());
            }
            model.add(new ModelRecord(model.size(), producer, key, value, leaderEpoch));
        }
        assertThat(appendProduced(log, builder.build().bytes(), leaderEpoch)).isInstanceOf(AppendResult.Appended.class);
    }

    /** Ends the producer's transaction if it has one. */
    private void end(PartitionLog log, int producer) {
        ModelRecord last = ofProducer(producer).reduce((before, next) -> next).orElse(null);
        if (last != null && !last.isMarker()) {
            boolean isCommit = isCommitted(last);
            ofProducer(producer).filter(record -> !record.isMarker()).forEach(record -> decided.add(record.offset()));
            model.add(new ModelRecord(model.size(), producer, null, null, leaderEpoch));
            ProducedBatch marker = new TransactionMarker(isCommit, 0).batch(producer, epochOf(producer), now);
            assertThat(log.appendAsLeader(marker, leaderEpoch, now)).isInstanceOf(AppendResult.Appended.class);
        }
    }

    private Stream<ModelRecord> ofProducer(int producer) {
        return model.stream().filter(record -> record.producer() == producer);
    }

    private short epochOf(int producer) {
        return producer == WITH_NEW_EPOCHS
                ? (short) ofProducer(producer).filter(ModelRecord::isMarker).count()
                : 0;
    }

    private int sentInEpoch(int producer) {
        int sent = 0;
        for (ModelRecord record : ofProducer(producer).toList()) {
            sent = !record.isMarker() ? sent + 1 : producer == WITH_NEW_EPOCHS ? 0 : sent;
        }
        return sent;
    }

    /** The coordinator keeps its decision: if a power failure destroyed a marker, the coordinator writes the same marker again. */
    private boolean isCommitted(ModelRecord record) {
        long markersBefore = ofProducer(record.producer())
                .filter(other -> other.isMarker() && other.offset() < record.offset())
                .count();
        return record.producer() == PLAIN || markersBefore % 3 != 1;
    }

    private void verify(PartitionLog log) {
        assertThat(log.endOffset()).isEqualTo(model.size());
        Map<Long, LogRecord> present = new TreeMap<>();
        LogFixture.records(log).forEach(record -> present.put(record.offset(), record));
        present.forEach((offset, record) -> {
            ModelRecord appended = model.get((int) (long) offset);
            if (!appended.isMarker()) {
                assertThat(text(record.key())).isEqualTo(appended.key());
                assertThat(text(record.value())).isEqualTo(appended.value());
            }
        });
        Map<String, ModelRecord> newest = new LinkedHashMap<>();
        model.stream()
                .filter(record -> decided.contains(record.offset()) && isCommitted(record))
                .forEach(record -> newest.put(Objects.requireNonNull(record.key()), record));
        newest.values().forEach(record -> {
            boolean isGoneAltogether = present.keySet().stream()
                    .map(offset -> model.get((int) (long) offset))
                    .noneMatch(other ->
                            record.key().equals(other.key()) && decided.contains(other.offset()) && isCommitted(other));
            assertThat(present.containsKey(record.offset()) || (record.value() == null && isGoneAltogether))
                    .as(record + " in " + present.keySet())
                    .isTrue();
        });
        model.stream()
                .filter(record -> record.offset() >= highWatermark)
                .forEach(record -> assertThat(present).containsKey(record.offset()));
        long stableEnd = log.transactions().lastStableOffset(highWatermark);
        assertThat(committedOffsets(log, stableEnd))
                .isEqualTo(present.keySet().stream()
                        .map(offset -> model.get((int) (long) offset))
                        .filter(record -> record.offset() < stableEnd && !record.isMarker() && isCommitted(record))
                        .map(ModelRecord::offset)
                        .toList());
        verifyEpochs(log);
    }

    private void verifyEpochs(PartitionLog log) {
        TreeMap<Integer, Long> epochs = new TreeMap<>();
        model.forEach(record -> epochs.putIfAbsent(record.leaderEpoch(), record.offset()));
        assertThat(log.epochs().entries().stream()
                        .filter(entry -> entry.startOffset() < log.endOffset())
                        .toList())
                .isEqualTo(epochs.entrySet().stream()
                        .map(entry -> new EpochStart(entry.getKey(), entry.getValue()))
                        .toList());
        Map<Long, String> producers = new TreeMap<>();
        for (int producer = PLAIN; producer <= PRODUCERS; producer++) {
            if (ofProducer(producer).findFirst().isPresent()) {
                producers.put((long) producer, epochOf(producer) + "/" + (sentInEpoch(producer) - 1));
            }
        }
        assertThat(log.producers().active().stream()
                        .collect(Collectors.toMap(
                                ActiveProducer::producerId,
                                producer -> producer.producerEpoch() + "/" + producer.lastSequence())))
                .isEqualTo(producers);
    }

    /** Reads like a Kafka consumer with {@code isolation.level=read_committed}. */
    private static List<Long> committedOffsets(PartitionLog log, long stableEnd) {
        ArrayDeque<AbortedTransaction> aborted =
                new ArrayDeque<>(log.transactions().abortedBetween(0, stableEnd).stream()
                        .sorted(Comparator.comparingLong(AbortedTransaction::firstOffset))
                        .toList());
        Set<Long> abortedProducers = new TreeSet<>();
        List<Long> committed = new ArrayList<>();
        for (RecordBatch batch : RecordBatch.split(ByteBuffer.wrap(LogFixture.allBytes(log)))) {
            while (!aborted.isEmpty() && aborted.getFirst().firstOffset() <= batch.lastOffset()) {
                abortedProducers.add(aborted.removeFirst().producerId());
            }
            if (batch.isControl()) {
                if (!TransactionMarker.in(batch).isCommit()) {
                    abortedProducers.remove(batch.producerId());
                }
            } else if (!batch.isTransactional() || !abortedProducers.contains(batch.producerId())) {
                batch.records().stream()
                        .map(LogRecord::offset)
                        .filter(offset -> offset < stableEnd)
                        .forEach(committed::add);
            }
        }
        return committed;
    }

    private PartitionLog copyOf(PartitionLog log) {
        PartitionLog follower = new LogFixture().open();
        while (follower.endOffset() < log.endOffset()) {
            LogRead read = log.read(follower.endOffset(), 200, log.endOffset(), true);
            assertThat(follower.appendAsFollower(read.bytes(), leaderEpoch)).isInstanceOf(AppendResult.Appended.class);
            assertThat(follower.endOffset()).isEqualTo(read.nextOffset());
        }
        return follower;
    }

    private static @Nullable String text(@Nullable ByteBuffer bytes) {
        return bytes == null
                ? null
                : StandardCharsets.UTF_8.decode(bytes.duplicate()).toString();
    }

    @Provide
    Arbitrary<List<Step>> steps() {
        Arbitrary<String> action = Arbitraries.of(
                "append",
                "append",
                "append",
                "transaction",
                "transaction",
                "transaction",
                "end",
                "end",
                "clean",
                "clean",
                "sync",
                "epoch",
                "crash",
                "restart",
                "power",
                "cut");
        return Combinators.combine(action, Arbitraries.integers().between(0, 1000))
                .as(Step::new)
                .list()
                .ofMaxSize(60);
    }
}
