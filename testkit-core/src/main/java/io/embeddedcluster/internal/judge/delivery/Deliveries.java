package io.embeddedcluster.internal.judge.delivery;

import io.embeddedcluster.internal.effect.EqualMessages;
import io.embeddedcluster.internal.judge.operation.Acquired;
import io.embeddedcluster.internal.judge.operation.Call;
import io.embeddedcluster.internal.judge.operation.Committed;
import io.embeddedcluster.internal.judge.operation.Effect;
import io.embeddedcluster.internal.judge.operation.Fetched;
import io.embeddedcluster.internal.judge.operation.PartitionId;
import io.embeddedcluster.internal.judge.operation.Produced;
import io.embeddedcluster.internal.judge.operation.TransactionEnded;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Explains what happened to a record on its way to the application. An effect names no consumer. So if several groups read a partition, a
 * reason names all groups that may have had the effects.
 */
final class Deliveries {

    private static final String NO_HISTORY = "this engine records no history that could show the reason";

    private final Evidence evidence;
    private final Tenures tenures;
    private final Commits commits;
    private final Map<PartitionId, List<Recipient>> readers = new HashMap<>();
    private final Map<PartitionId, List<Recipient>> workers = new HashMap<>();

    /** A record and the time of its first effect. */
    record Work(InputRecord record, long micros) {}

    Deliveries(Evidence evidence) {
        this.evidence = evidence;
        tenures = Tenures.of(evidence);
        commits = new Commits(evidence);
    }

    /** {@return why the application may have seen these records, which have the same name, before both effects} */
    Reason whyTwice(List<InputRecord> records, Effect first, Effect second) {
        if (!evidence.hasHistory()) {
            return onlyInLog(records);
        }
        long firstMicros = first.call().beginMicros();
        long micros = second.call().beginMicros();
        List<InputRecord> fetched = records.stream()
                .filter(record -> !fetches(record, micros).isEmpty()
                        || sharers(record, micros).findAny().isPresent())
                .limit(2)
                .toList();
        if (fetched.size() > 1) {
            return whyWrittenTwice(fetched.get(0), fetched.get(1));
        }
        if (fetched.isEmpty()) {
            return Reason.of("the history does not show why, because no consumer had fetched " + records.get(0)
                    + " since it began");
        }
        InputRecord record = fetched.get(0);
        List<Recipient> possible = readers(record).stream()
                .filter(reader -> reader.hasGot(record.offset(), micros))
                .toList();
        if (possible.size() > 1) {
            return several(
                    possible,
                    reader -> reader.repetition(record, firstMicros, micros, commits)
                            .orElseGet(() -> Reason.of("it fetched " + record + " once")));
        }
        return possible.stream()
                .flatMap(reader -> reader.repetition(record, firstMicros, micros, commits).stream())
                .findFirst()
                .map(again -> again.with(failedTransaction(record, firstMicros, micros)
                        .or(() -> abort(firstMicros, micros))
                        .orElse(EqualMessages.REDELIVERY)))
                .or(() -> sharers(record, micros).findFirst().map(group -> group.once(record, firstMicros, micros)))
                .orElseGet(() -> fetchedOnce(record, fetches(record, micros).get(0), first));
    }

    /** {@return a transaction that had the offset of the record between two effects, and that its producer has not asked to commit} */
    private Optional<String> failedTransaction(InputRecord record, long firstMicros, long secondMicros) {
        return evidence.all(Committed.class)
                .filter(commit -> commit.isTransactional()
                        && commit.partition().equals(record.log().partition())
                        && commit.offset() > record.offset()
                        && commit.call().beginMicros() > firstMicros
                        && commit.call().beginMicros() < secondMicros)
                .findFirst()
                .filter(commit -> evidence.all(TransactionEnded.class)
                        .filter(end -> end.producer().equals(commit.producer())
                                && end.call().beginMicros() > commit.call().beginMicros())
                        .findFirst()
                        .filter(TransactionEnded::isCommit)
                        .isEmpty())
                .map(
                        commit -> "after the first effect, " + commit.call().client()
                                + " sent this offset to a transaction that it has not committed, and an abort undoes no effect");
    }

    private Optional<String> abort(long firstMicros, long secondMicros) {
        return evidence.all(TransactionEnded.class)
                .filter(end -> !end.isCommit()
                        && end.call().beginMicros() > firstMicros
                        && end.call().beginMicros() < secondMicros)
                .findFirst()
                .map(end -> "after the first effect, " + end.call().client()
                        + " asked to abort its transaction, and an abort undoes no effect");
    }

    private static Reason onlyInLog(List<InputRecord> records) {
        return Reason.of(records.stream()
                .limit(2)
                .map(InputRecord::toString)
                .collect(Collectors.joining(" and at ", "the log has it at ", "; " + NO_HISTORY)));
    }

    private static Reason fetchedOnce(InputRecord record, Fetched fetch, Effect first) {
        return Reason.of(
                Story.fetched(fetch) + " " + record
                        + (fetch.call().endMicros() < first.call().beginMicros()
                                ? ", and no consumer got it again; so the application itself has repeated its work"
                                : "; the history does not show how the application had got it before"),
                fetch.call());
    }

    private Reason whyWrittenTwice(InputRecord first, InputRecord second) {
        String places = "the log has it at " + first + " and at " + second + ": ";
        Optional<Produced> one = evidence.writeAt(first.log(), first.offset());
        Optional<Produced> other = evidence.writeAt(second.log(), second.offset());
        if (one.isEmpty() || other.isEmpty()) {
            return Reason.of(places + "the history does not have both writes");
        }
        Call early = one.get().call();
        Call late = other.get().call();
        boolean isRetry = first.log() == second.log()
                && first.batchIndex() != second.batchIndex()
                && evidence.sends(first.log()).stream()
                        .anyMatch(send -> send.stored().containsAll(List.of(one.get(), other.get())));
        String reason = isRetry
                ? WriteChecker.whyTwice(one.get(), other.get())
                : "producer " + early.client() + " sent it " + Story.at(early)
                        + (early.isOk() ? "" : " (" + Send.reasonOfRetry(one.get()) + ")") + ", and producer "
                        + late.client() + " sent it " + Story.at(late);
        return Reason.of(places + reason, early, late);
    }

    /**
     * Returns why the application has not processed a record.
     *
     * @param done returns some records of a partition that have had their effects
     */
    Reason whyNever(InputRecord record, Function<PartitionId, List<Work>> done) {
        if (!evidence.hasHistory()) {
            return onlyInLog(List.of(record));
        }
        List<Recipient> possible = workers.computeIfAbsent(
                record.log().partition(), partition -> workers(readers(record), done.apply(partition)));
        if (possible.isEmpty()) {
            return Reason.of("no consumer has fetched " + record + " since the history began");
        }
        return possible.size() == 1
                ? possible.get(0).progress(record, commits)
                : several(possible, reader -> reader.progress(record, commits));
    }

    /** {@return the readers that had fetched each record before its effect; all readers if no single reader explains the effects} */
    private static List<Recipient> workers(List<Recipient> readers, List<Work> done) {
        List<Recipient> inTime = readers.stream()
                .filter(reader -> done.stream()
                        .allMatch(work -> reader.hasGot(work.record().offset(), work.micros())))
                .toList();
        return inTime.isEmpty() ? readers : inTime;
    }

    private static Reason several(List<Recipient> readers, Function<Recipient, Reason> account) {
        StringBuilder text = new StringBuilder("the history does not show whether ")
                .append(readers.stream().map(Recipient::name).collect(Collectors.joining(" or ")))
                .append(" does this work");
        List<Call> calls = new ArrayList<>();
        for (Recipient reader : readers) {
            Reason reason = account.apply(reader);
            text.append(". Of ").append(reader.name()).append(": ").append(reason.text());
            calls.addAll(reason.calls());
        }
        return new Reason(text.toString(), "", calls);
    }

    /** {@return how a record of an aborted transaction may have reached the application} */
    Reason whyAborted(InputRecord record, Effect effect) {
        if (!evidence.hasHistory()) {
            return onlyInLog(List.of(record));
        }
        return readOfAborted(record, effect)
                .orElseGet(() ->
                        Reason.of("no consumer had fetched " + record + " with isolation.level=read_uncommitted"));
    }

    /** {@return how a consumer has got a record of an aborted transaction before an effect} */
    Optional<Reason> readOfAborted(InputRecord record, Effect effect) {
        return fetches(record, effect.call().beginMicros()).stream()
                .filter(fetch -> !fetch.isReadCommitted())
                .findFirst()
                .map(fetch -> Reason.of(
                        Story.fetched(fetch) + " " + record + " with isolation.level=read_uncommitted", fetch.call()))
                .or(() -> sharers(record, effect.call().beginMicros())
                        .findFirst()
                        .map(group -> {
                            Acquired delivery = group.deliveries(record.offset(), Long.MAX_VALUE)
                                    .get(0);
                            return Reason.of(
                                    ShareReader.acquired(delivery, record.toString())
                                            + "; a share group gets aborted records, unless it has the group config share.isolation.level=read_committed",
                                    delivery.call());
                        }));
    }

    /** {@return when consumers have got two records, before the effect of the earlier record} */
    String whyReordered(InputRecord earlier, InputRecord later, Effect late) {
        if (!evidence.hasHistory()) {
            return NO_HISTORY;
        }
        List<Fetched> first = fetches(earlier, late.call().beginMicros());
        List<Fetched> second = fetches(later, late.call().beginMicros());
        Optional<ShareReader> sharer =
                sharers(earlier, late.call().beginMicros()).findFirst();
        if (sharer.isPresent()) {
            return sharer.get().name() + " has got this record, and a share group keeps no order";
        }
        if (first.isEmpty() || second.isEmpty()) {
            return "the history does not show which consumer has fetched them";
        }
        List<String> clients = Stream.concat(first.stream(), second.stream())
                .map(fetch -> fetch.call().client())
                .distinct()
                .toList();
        if (clients.size() > 1) {
            return "the consumers " + String.join(", ", clients)
                    + " have fetched them, and the history does not show which of them did the work";
        }
        return first.size() == 1
                        && first.get(0).call().beginMicros()
                                <= second.get(0).call().beginMicros()
                ? "consumer " + clients.get(0) + " got them in the right order, so the application has changed it"
                : Story.fetched(second.get(0)) + " " + later + ", and " + Story.fetched(first.get(first.size() - 1))
                        + " " + earlier;
    }

    private List<Recipient> readers(InputRecord record) {
        return readers.computeIfAbsent(
                record.log().partition(),
                partition -> Stream.<Recipient>concat(
                                PartitionReader.allOf(partition, tenures).stream(),
                                evidence.shareReaders(partition).stream())
                        .toList());
    }

    /** {@return the share groups that have got a record before this time} */
    private Stream<ShareReader> sharers(InputRecord record, long beforeMicros) {
        return evidence.shareReaders(record.log().partition()).stream()
                .filter(group -> group.hasGot(record.offset(), beforeMicros));
    }

    private List<Fetched> fetches(InputRecord record, long beforeMicros) {
        return evidence.reads(record.log().partition()).stream()
                .filter(fetch -> fetch.delivers(record.offset()) && fetch.call().endMicros() < beforeMicros)
                .toList();
    }
}
