package io.embeddedcluster.internal.judge.delivery;

import io.embeddedcluster.history.Outcome;
import io.embeddedcluster.internal.effect.MessageStory;
import io.embeddedcluster.internal.effect.MessageStory.Stage;
import io.embeddedcluster.internal.engine.kafka.BatchFate;
import io.embeddedcluster.internal.judge.operation.Acknowledged;
import io.embeddedcluster.internal.judge.operation.Acquired;
import io.embeddedcluster.internal.judge.operation.Call;
import io.embeddedcluster.internal.judge.operation.Committed;
import io.embeddedcluster.internal.judge.operation.Fetched;
import io.embeddedcluster.internal.judge.operation.KafkaOperation;
import io.embeddedcluster.internal.judge.operation.PartitionId;
import io.embeddedcluster.internal.judge.operation.Produced;
import io.embeddedcluster.internal.judge.operation.SentBatch;
import io.embeddedcluster.internal.judge.operation.ShareOperation;
import io.embeddedcluster.internal.kafka.record.LogRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Follows each record from its send to the commits of the groups. It lists requests, and judges nothing. Threading: one thread. */
public final class RecordStories {

    private final Evidence evidence;
    private final List<Followed> all = new ArrayList<>();

    /** The latest record at each offset. After a truncation, another record takes the offset of a lost record. */
    private final Map<PartitionId, NavigableMap<Long, Followed>> stored = new HashMap<>();

    /** @param passedBy the groups that have committed past the record since its last delivery */
    private record Followed(long fingerprint, MessageStory story, Set<String> passedBy) {}

    private RecordStories(Evidence evidence) {
        this.evidence = evidence;
    }

    /** {@return the stories of the first records} A large batch has a story only if the log still has it. */
    public static List<MessageStory> of(Evidence evidence) {
        RecordStories stories = new RecordStories(evidence);
        // A fetch can begin before the send of the records that its answer has.
        evidence.all(KafkaOperation.class)
                .sorted(Comparator.comparingLong(RecordStories::micros))
                .forEach(stories::read);
        return stories.all.stream().map(Followed::story).toList();
    }

    private static long micros(KafkaOperation operation) {
        return operation instanceof Fetched || operation instanceof Acquired
                ? operation.call().lastMicros()
                : operation.call().beginMicros();
    }

    private void read(KafkaOperation operation) {
        if (operation instanceof Produced write) {
            send(write);
        } else if (operation instanceof Fetched fetch && fetch.hasRecords()) {
            of(fetch.partition())
                    .subMap(Math.max(fetch.offset(), fetch.firstOffset()), fetch.endOffset())
                    .values()
                    .forEach(record -> {
                        record.passedBy().clear();
                        add(record, "fetched from " + fetch.partition().topic(), fetch, "");
                    });
        } else if (operation instanceof Committed commit) {
            commit(commit);
        } else if (operation instanceof ShareOperation share) {
            String action = share instanceof Acknowledged end ? "acknowledged (" + end.type() + ")" : "acquired";
            of(share.partition())
                    .subMap(share.firstOffset(), true, share.lastOffset(), true)
                    .values()
                    .forEach(record ->
                            add(record, action + " by group " + share.member().group(), share, ""));
        }
    }

    private NavigableMap<Long, Followed> of(PartitionId partition) {
        return stored.computeIfAbsent(partition, first -> new TreeMap<>());
    }

    private void send(Produced write) {
        List<LogRecord> records = records(write);
        boolean isAppended = write.offset() != Produced.NOT_APPENDED;
        String action = (isAppended ? "sent to " : "sent, but not stored in ")
                + write.partition().topic()
                + (fate(write).filter(BatchFate.ABORTED::equals).isPresent()
                        ? " in a transaction that was aborted"
                        : "");
        for (int index = 0; index < records.size(); index++) {
            long offset = write.offset() + index;
            String place = (isAppended ? "offset " + offset + " of " : "") + write.partition();
            Followed record = isAppended ? of(write.partition()).get(offset) : null;
            if (record == null || record.fingerprint() != write.batch().fingerprint()) {
                if (all.size() == MessageStory.MOST) {
                    if (isAppended) {
                        of(write.partition()).remove(offset);
                    }
                    continue;
                }
                record = follow(write, records.get(index), write.partition() + "@" + offset);
                if (isAppended) {
                    of(write.partition()).put(offset, record);
                }
            }
            add(record, action, write, "; " + place + protection(write.batch(), index));
        }
    }

    /** {@return what keeps a record from counting twice, as far as the history knows it} */
    private static String protection(SentBatch batch, int index) {
        if (batch.baseSequence() < 0) {
            return "; without idempotence";
        }
        return "; sequence number " + (batch.baseSequence() + (long) index) + " of an idempotent producer"
                + (batch.bytes().hasRemaining() && !batch.isKeptAndTransactional() ? ", without a transaction" : "");
    }

    private List<LogRecord> records(Produced write) {
        List<LogRecord> kept = write.batch().records();
        return !kept.isEmpty()
                ? kept
                : evidence.log(write.partition())
                        .filter(log -> log.has(write))
                        .map(log -> log.batch(log.indexFrom(write.offset())).records())
                        .filter(records -> records.size() == write.batch().recordCount())
                        .orElse(List.of());
    }

    /** {@return the fate of a batch; empty if the log lacks it} */
    private Optional<BatchFate> fate(Produced write) {
        return evidence.log(write.partition())
                .filter(log -> log.has(write))
                .map(log -> log.fate(log.indexFrom(write.offset())));
    }

    /** Only a log that the testkit has read, and that is whole, shows a loss. */
    private boolean isStored(Produced write) {
        return write.offset() != Produced.NOT_APPENDED
                && fate(write)
                        .map(BatchFate::isValid)
                        .orElseGet(() -> evidence.log(write.partition()).stream()
                                .allMatch(log -> log.mayBeGone(write.offset())));
    }

    private Followed follow(Produced write, LogRecord record, String id) {
        List<String> contents = Stream.of(record.key(), record.value())
                .filter(Objects::nonNull)
                .map(evidence.texts()::of)
                .toList();
        Followed followed = new Followed(
                write.batch().fingerprint(),
                new MessageStory(
                        id,
                        contents,
                        write.partition().topic(),
                        write.partition().toString(),
                        isStored(write),
                        new ArrayList<>()),
                new HashSet<>());
        all.add(followed);
        return followed;
    }

    private void commit(Committed commit) {
        for (Followed record : of(commit.partition()).headMap(commit.offset()).values()) {
            if (!record.passedBy().contains(commit.group())) {
                add(
                        record,
                        "commit past it by group " + commit.group(),
                        commit,
                        "; offset " + commit.offset() + (commit.isTransactional() ? ", in a transaction" : ""));
                if (commit.call().isOk()) {
                    record.passedBy().add(commit.group());
                }
            }
        }
    }

    private static void add(Followed record, String action, KafkaOperation operation, String more) {
        if (record.story().steps().size() == MessageStory.MOST_STEPS) {
            return;
        }
        Call call = operation.call();
        String answer =
                call.isOk() ? "" : call.isAnswered() ? ", with the error " + call.error() : ", without an answer";
        record.story()
                .steps()
                .add(new MessageStory.Step(
                        stage(operation), action + answer, "client " + call.client() + more, micros(operation)));
    }

    private static Stage stage(KafkaOperation operation) {
        if (operation instanceof Produced write) {
            return write.offset() == Produced.NOT_APPENDED ? Stage.OTHER : Stage.STORED;
        }
        // A consumer has given up the record with its commit or acknowledgement, even if the answer is lost.
        boolean isEnd = operation instanceof Committed || operation instanceof Acknowledged;
        if (isEnd
                ? operation.call().outcome() == Outcome.FAIL
                : !operation.call().isOk()) {
            return Stage.OTHER;
        }
        if (operation instanceof Acknowledged end) {
            return switch (end.type()) {
                case ACCEPT -> Stage.CONFIRMED;
                case REJECT, SKIP -> Stage.DROPPED;
                case RELEASE, RENEW -> Stage.OTHER;
            };
        }
        return operation instanceof Committed ? Stage.CONFIRMED : Stage.DELIVERED;
    }
}
