package io.embeddedcluster.internal.judge.delivery;

import io.embeddedcluster.internal.engine.kafka.BatchFate;
import io.embeddedcluster.internal.judge.operation.PartitionId;
import io.embeddedcluster.internal.judge.operation.Produced;
import io.embeddedcluster.internal.judge.operation.TransactionEnded;
import io.embeddedcluster.internal.kafka.record.LogRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The acknowledged records that retention or an administrator has deleted, alone or with their topic. They need their effects, but only the history still has them. */
final class DeletedRecords {

    /**
     * One deleted record.
     *
     * @param write the request that wrote the record
     * @param fate {@code OPEN} if the history does not show how its transaction has ended
     * @param contents as in {@link InputRecord#contents}
     * @param mayBeReplaced whether compaction may have removed the record earlier; then the record needs no effect
     * @param isWithTopic whether its whole topic was deleted
     */
    record Deleted(Produced write, BatchFate fate, int contents, boolean mayBeReplaced, boolean isWithTopic) {

        /** {@return what has happened to the record} */
        String story() {
            return "producer " + write.call().client() + " wrote it to " + write.partition() + " "
                    + Story.at(write.call())
                    + (isWithTopic
                            ? ", and the topic was deleted afterwards"
                            : ", and its offset was deleted by retention or by deleteRecords");
        }
    }

    private final Map<String, List<Deleted>> byName = new LinkedHashMap<>();
    private final List<String> gaps = new ArrayList<>();

    /** The valid records that compaction may have removed, by their names. They need no effect, but they may have had one. */
    private final Map<String, Set<Place>> replaced = new HashMap<>();

    private record Place(PartitionId partition, long offset) {}

    DeletedRecords(Evidence evidence, EffectNames names, List<String> topics) {
        for (Send send : evidence.sendsToFormerTopics(topics)) {
            send.acknowledged()
                    .filter(write -> write.offset() != Produced.NOT_APPENDED)
                    .ifPresent(write -> add(write, Optional.empty(), evidence, names));
        }
        for (LeaderLog log : evidence.logs()) {
            if (log.mayBeCompacted(0)) {
                evidence.sends(log).stream()
                        .flatMap(send -> send.acknowledged().stream())
                        .filter(write -> write.offset() != Produced.NOT_APPENDED
                                && log.mayBeCompacted(write.offset())
                                && fate(write, evidence).isValid())
                        .forEach(write -> addReplaced(write, names));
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
                        .forEach(write -> add(write, Optional.of(log), evidence, names));
            }
        }
    }

    private void addReplaced(Produced write, EffectNames names) {
        long offset = write.offset();
        for (LogRecord record : write.batch().records()) {
            Place place = new Place(write.partition(), offset++);
            names.of(write, record)
                    .ifPresent(name -> replaced.computeIfAbsent(name, first -> new HashSet<>())
                            .add(place));
        }
    }

    /** @param log empty if the topic was deleted */
    private void add(Produced write, Optional<LeaderLog> log, Evidence evidence, EffectNames names) {
        List<LogRecord> records = write.batch().records();
        if (records.isEmpty()) {
            gaps.add("the history has not kept the contents of " + Story.of(write.batch(), evidence.texts())
                    + ", which were deleted from " + write.partition());
            return;
        }
        BatchFate fate = fate(write, evidence);
        for (LogRecord record : records) {
            Deleted deleted = new Deleted(
                    write,
                    fate,
                    record.checksum(),
                    log.filter(present -> present.mayBeCompacted(write.offset()))
                            .isPresent(),
                    log.isEmpty());
            names.of(write, record)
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
        return replaced.containsKey(name);
    }

    /** {@return whether compaction has removed a record with the name of these records} */
    boolean hasReplacedOther(String name, List<InputRecord> kept) {
        return !kept.isEmpty()
                && !kept.stream()
                        .map(record -> new Place(record.log().partition(), record.offset()))
                        .toList()
                        .containsAll(replaced.getOrDefault(name, Set.of()));
    }
}
