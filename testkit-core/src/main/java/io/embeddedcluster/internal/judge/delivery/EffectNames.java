package io.embeddedcluster.internal.judge.delivery;

import io.embeddedcluster.internal.effect.Guarantee;
import io.embeddedcluster.internal.effect.Pairs;
import io.embeddedcluster.internal.effect.ReportedEffects;
import io.embeddedcluster.internal.engine.kafka.BatchFate;
import io.embeddedcluster.internal.engine.kafka.EffectQuestion;
import io.embeddedcluster.internal.engine.kafka.RecordTexts;
import io.embeddedcluster.internal.engine.kafka.StoredRecord;
import io.embeddedcluster.internal.history.HeapBudget;
import io.embeddedcluster.internal.history.RecordText;
import io.embeddedcluster.internal.judge.operation.Effect;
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
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Finds the name by which an effect refers to its record, and the names that a check must compare: all but the {@link Pairs}. */
final class EffectNames {

    /** So many pairs of all partitions together stay in a check. They show which groups have done the work. */
    private static final int SAMPLED_PAIRS = 10_000;

    /** The records and the effects that a check compares. */
    private record Sides(EffectQuestion question, Evidence evidence, ReportedEffects effects) {}

    private final EffectQuestion.Naming naming;
    private final Sides sides;
    private final Pairs pairs;

    private EffectNames(EffectQuestion.Naming naming, Sides sides) {
        this.naming = naming;
        this.sides = sides;
        Evidence evidence = sides.evidence();
        boolean countsOnly = sides.question().guarantee() != Guarantee.IN_ORDER_PER_KEY;
        pairs = new Pairs(sides.effects(), effect -> countsOnly && evidence.isOfPresentTest(effect.micros()));
        for (LeaderLog log : evidence.logs()) {
            pairs.sampleNext(Math.ceilDiv(SAMPLED_PAIRS, evidence.logs().size()));
            forEach(log, (name, record) -> pairs.addCause(name, record.isDue()));
        }
    }

    /**
     * Without a rule of the test, the name is the value of a record. It is the key if more effects match keys than values. A record with a schema is decoded,
     * unless more effects match its bytes.
     *
     * @param effects of the question's list
     */
    static EffectNames of(EffectQuestion question, Evidence evidence, ReportedEffects effects) {
        Sides sides = new Sides(question, evidence, effects);
        if (question.naming().isPresent()) {
            return new EffectNames(
                    (topic, record) ->
                            question.naming().get().effectOf(topic, record).map(RecordText::of),
                    sides);
        }
        EffectNames names = byValueOrKey(evidence.texts(), sides);
        return evidence.texts().equals(RecordTexts.PLAIN)
                ? names
                : names.orBetter(() -> byValueOrKey(RecordTexts.PLAIN, sides));
    }

    private static EffectNames byValueOrKey(RecordTexts texts, Sides sides) {
        return by(StoredRecord::value, texts, sides).orBetter(() -> by(StoredRecord::key, texts, sides));
    }

    private static EffectNames by(Function<StoredRecord, @Nullable ByteBuffer> part, RecordTexts texts, Sides sides) {
        return new EffectNames(
                (topic, record) -> Optional.ofNullable(part.apply(record)).map(texts::of), sides);
    }

    private EffectNames orBetter(Supplier<EffectNames> alternative) {
        if (pairs.unmatchedCount() == 0) {
            return this;
        }
        EffectNames other = alternative.get();
        return other.pairs.unmatchedCount() < pairs.unmatchedCount() ? other : this;
    }

    /** Counts a record that only the history has. Its name is no pair. */
    void addDeleted(String name) {
        pairs.addCause(name, false);
    }

    boolean isPair(String name) {
        return pairs.has(name);
    }

    /** {@return the effects with each name that is no pair, oldest first} */
    Map<String, List<Effect>> effects() {
        Map<String, List<Effect>> effects = new LinkedHashMap<>();
        Effect.of(sides.effects().select(effect -> !isPair(effect.value())))
                .forEach(effect -> effects.computeIfAbsent(effect.value(), first -> new ArrayList<>(1))
                        .add(effect));
        return effects;
    }

    /** {@return the records with each name that is no pair, in the order of their logs} */
    Map<String, List<InputRecord>> records() {
        Map<String, List<InputRecord>> records = new LinkedHashMap<>();
        HeapBudget budget = new HeapBudget("records");
        for (LeaderLog log : sides.evidence().logs()) {
            forEach(log, (name, record) -> {
                if (!isPair(name)) {
                    budget.add(name);
                    records.computeIfAbsent(name, first -> new ArrayList<>(1)).add(record);
                }
            });
        }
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
                                                record.key() == null
                                                        ? null
                                                        : sides.evidence()
                                                                .texts()
                                                                .of(record.key()),
                                                record.checksum()))));
            }
        }
    }

    private Optional<String> of(PartitionId partition, RecordBatch batch, LogRecord record) {
        return of(partition, StoredRecord.of(record, batch.timestampType(), batch.leaderEpoch(), batch.producerId()));
    }

    /** {@return the name of the effect of a record as its producer has sent it; empty if the record should have no effect} */
    Optional<String> of(Produced write, LogRecord record) {
        long producerId = write.batch().producer().id();
        return of(
                write.partition(), StoredRecord.of(record, TimestampType.CREATE_TIME, write.leaderEpoch(), producerId));
    }

    private Optional<String> of(PartitionId partition, StoredRecord record) {
        return naming.effectOf(partition.topic(), record);
    }
}
