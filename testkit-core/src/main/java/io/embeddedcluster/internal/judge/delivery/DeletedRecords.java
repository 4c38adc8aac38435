package io.embeddedcluster.internal.judge.delivery;

import io.embeddedcluster.internal.engine.kafka.BatchFate;
import io.embeddedcluster.internal.judge.operation.Produced;
import io.embeddedcluster.internal.judge.operation.TransactionEnded;
import io.embeddedcluster.internal.kafka.record.LogRecord;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The acknowledged records that retention or an administrator has deleted. They need their effects, but only the history still has them. */
final class DeletedRecords {

    /**
     * One deleted record.
     *
     * @param write the request that wrote the record
     * @param fate {@code OPEN} if the history does not show how its transaction has ended
     * @param contents as in {@link InputRecord#contents}
     * @param mayBeReplaced whether compaction may have removed the record earlier; then the record needs no effect
     */
    record Deleted(Produced write, BatchFate fate, int contents, boolean mayBeReplaced) {

        /** {@return what has happened to the record} */
        String story() {
            return "producer " + write.call().client() + " wrote it to " + write.partition() + " "
                    + Story.at(write.call()) + ", and its offset was deleted by retention or by deleteRecords";
        }
    }

    private final Map<String, List<Deleted>> byName = new LinkedHashMap<>();
    private final List<String> gaps = new ArrayList<>();

    /** The names of the valid records that compaction may have removed. They need no effect, but they may have had one. */
    private final Set<String> replaced = new HashSet<>();

    DeletedRecords(Evidence evidence, EffectNames names) {
        for (LeaderLog log : evidence.logs()) {
            if (log.mayBeCompacted(0)) {
                evidence.sends(log).stream()
                        .flatMap(send -> send.acknowledged().stream())
                        .filter(write -> write.offset() != Produced.NOT_APPENDED
                                && log.mayBeCompacted(write.offset())
                                && fate(write, evidence).isValid())
                        .forEach(write -> write.batch()
                                .records()
                                .forEach(record -> names.of(
                                                write.partition(),
                                                write.batch().producer().id(),
                                                record)
                                        .ifPresent(replaced::add)));
            }
            if (log.isDeleted(0)) {
                if (evidence.writes(log.partition()).stream().noneMatch(write -> write.offset() == 0)) {
                    gaps.add("deleted records of " + log.partition()
                            + (evidence.hasHistory()
                                    ? " were written before the history began"
                                    : " are unknown without a history"));
                }
                evidence.sends(log).stream()
                        .filter(send -> send.stored().isEmpty())
                        .flatMap(send -> send.acknowledged().stream())
                        .filter(write -> write.offset() != Produced.NOT_APPENDED && log.isDeleted(write.offset()))
                        .forEach(write -> add(write, log, evidence, names));
            }
        }
    }

    private void add(Produced write, LeaderLog log, Evidence evidence, EffectNames names) {
        List<LogRecord> records = write.batch().records();
        if (records.isEmpty()) {
            gaps.add("the history has not kept the contents of " + Story.of(write.batch())
                    + ", which were deleted from " + write.partition());
            return;
        }
        BatchFate fate = fate(write, evidence);
        for (LogRecord record : records) {
            Deleted deleted = new Deleted(write, fate, record.checksum(), log.mayBeCompacted(write.offset()));
            names.of(write.partition(), write.batch().producer().id(), record)
                    .ifPresent(name -> byName.computeIfAbsent(name, first -> new ArrayList<>(1))
                            .add(deleted));
        }
    }

    private static BatchFate fate(Produced write, Evidence evidence) {
        if (!write.batch().isKeptAndTransactional()) {
            return BatchFate.PLAIN;
        }
        Optional<TransactionEnded> end = evidence.endOfTransaction(write.batch().producer(), write.call());
        return end.map(known -> known.isCommit() ? BatchFate.COMMITTED : BatchFate.ABORTED)
                .orElse(BatchFate.OPEN);
    }

    /** {@return the deleted records with each name} */
    Map<String, List<Deleted>> byName() {
        return byName;
    }

    List<Deleted> named(String name) {
        return byName.getOrDefault(name, List.of());
    }

    /** {@return the reasons why the history does not know all deleted records} */
    List<String> gaps() {
        return gaps;
    }

    boolean mayBeReplaced(String name) {
        return replaced.contains(name);
    }
}
