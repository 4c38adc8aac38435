package io.embeddedcluster.internal.judge.delivery;

import static io.embeddedcluster.internal.engine.kafka.StoredRecord.Visibility.VISIBLE;

import io.embeddedcluster.internal.engine.kafka.BatchFate;
import io.embeddedcluster.internal.engine.kafka.EffectQuestion;
import io.embeddedcluster.internal.engine.kafka.RecordTexts;
import io.embeddedcluster.internal.engine.kafka.StoredRecord;
import io.embeddedcluster.internal.history.RecordText;
import io.embeddedcluster.internal.judge.operation.PartitionId;
import io.embeddedcluster.internal.judge.operation.Produced;
import io.embeddedcluster.internal.kafka.record.LogRecord;
import io.embeddedcluster.internal.kafka.record.RecordBatch;
import io.embeddedcluster.internal.kafka.record.TimestampType;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Finds the name by which an effect refers to its record. */
final class EffectNames {

    private final EffectQuestion.Naming naming;
    private final RecordTexts texts;

    private final Map<String, List<InputRecord>> records = new LinkedHashMap<>();

    private EffectNames(EffectQuestion.Naming naming, Evidence evidence) {
        this.naming = naming;
        this.texts = evidence.texts();
        evidence.logs()
                .forEach(log -> forEach(
                        log,
                        (name, record) -> records.computeIfAbsent(name, first -> new ArrayList<>(1))
                                .add(record)));
    }

    /**
     * Without a rule of the test, the name is the value of a record. It is the key if more effects match keys than values. A record with a schema is decoded,
     * unless more effects match its bytes.
     */
    static EffectNames of(EffectQuestion question, Evidence evidence, Set<String> effects) {
        if (question.naming().isPresent()) {
            return new EffectNames(
                    (topic, record) ->
                            question.naming().get().effectOf(topic, record).map(RecordText::of),
                    evidence);
        }
        EffectNames names = byValueOrKey(evidence.texts(), evidence, effects);
        return evidence.texts().equals(RecordTexts.PLAIN)
                ? names
                : names.orBetter(effects, () -> byValueOrKey(RecordTexts.PLAIN, evidence, effects));
    }

    private static EffectNames byValueOrKey(RecordTexts texts, Evidence evidence, Set<String> effects) {
        return by(StoredRecord::value, texts, evidence).orBetter(effects, () -> by(StoredRecord::key, texts, evidence));
    }

    private static EffectNames by(
            Function<StoredRecord, @Nullable ByteBuffer> part, RecordTexts texts, Evidence evidence) {
        return new EffectNames(
                (topic, record) -> Optional.ofNullable(part.apply(record)).map(texts::of), evidence);
    }

    private EffectNames orBetter(Set<String> effects, Supplier<EffectNames> alternative) {
        long matches = matches(effects);
        if (matches == effects.size()) {
            return this;
        }
        EffectNames other = alternative.get();
        return other.matches(effects) > matches ? other : this;
    }

    private long matches(Set<String> effects) {
        return effects.stream().filter(records::containsKey).count();
    }

    /** {@return the records with each name, in the order of their logs} */
    Map<String, List<InputRecord>> records() {
        return records;
    }

    private void forEach(LeaderLog log, BiConsumer<String, InputRecord> action) {
        for (int i = 0; i < log.size(); i++) {
            int index = i;
            if (log.fate(index) != BatchFate.MARKER) {
                RecordBatch batch = log.batch(index);
                batch.records()
                        .forEach(record -> of(log.partition(), batch, record)
                                .ifPresent(name -> action.accept(
                                        name,
                                        new InputRecord(
                                                log,
                                                index,
                                                record.offset(),
                                                record.key() == null ? null : texts.of(record.key()),
                                                record.checksum()))));
            }
        }
    }

    private Optional<String> of(PartitionId partition, RecordBatch batch, LogRecord record) {
        return of(
                partition,
                StoredRecord.of(record, batch.timestampType(), batch.leaderEpoch(), batch.producerId(), VISIBLE));
    }

    /** {@return the name of the effect of a record as its producer has sent it; empty if the record should have no effect} */
    Optional<String> of(Produced write, LogRecord record) {
        long producerId = write.batch().producer().id();
        return of(
                write.partition(),
                StoredRecord.of(record, TimestampType.CREATE_TIME, write.leaderEpoch(), producerId, VISIBLE));
    }

    private Optional<String> of(PartitionId partition, StoredRecord record) {
        return naming.effectOf(partition.topic(), record);
    }
}
