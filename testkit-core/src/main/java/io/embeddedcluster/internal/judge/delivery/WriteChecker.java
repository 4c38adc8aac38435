package io.embeddedcluster.internal.judge.delivery;

import io.embeddedcluster.internal.engine.kafka.BatchFate;
import io.embeddedcluster.internal.judge.operation.Call;
import io.embeddedcluster.internal.judge.operation.PartitionId;
import io.embeddedcluster.internal.judge.operation.Produced;
import io.embeddedcluster.internal.judge.operation.ProducerEpoch;
import io.embeddedcluster.internal.judge.operation.Sender;
import io.embeddedcluster.internal.kafka.record.LogRecord;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Compares what the producers of one partition have sent with its log. */
final class WriteChecker {

    /** Sequences begin again at 0 after the largest int. A sequence that is lower by more than this has begun again. */
    private static final int MAX_SEQUENCE_DISTANCE = 1 << 30;

    /** The search for equal records reads the records themselves, so it looks only at the latest batches. */
    private static final int MAX_COMPARED_BATCHES = 10_000;

    private final Evidence evidence;
    private final LeaderLog log;
    private final PartitionId partition;
    private final Resends resends;
    private final Findings findings;

    WriteChecker(Evidence evidence, LeaderLog log, Resends resends, Findings findings) {
        this.evidence = evidence;
        this.log = log;
        this.partition = log.partition();
        this.resends = resends;
        this.findings = findings;
    }

    void check() {
        List<Send> sends = evidence.sends(log);
        for (Send send : sends) {
            if (send.isMissing()) {
                send.acknowledged().ifPresentOrElse(attempt -> lost(send, attempt), () -> abandoned(send));
            } else if (send.stored().size() > 1) {
                doubled(send.stored().get(0), send.stored().get(1));
            } else if (send.isValid() && send.acknowledged().isEmpty()) {
                checkResend(send);
            }
        }
        List<Produced> inLog = sends.stream()
                .filter(send -> !send.stored().isEmpty())
                .map(send -> send.stored().get(0))
                .sorted(Comparator.comparingLong(Produced::offset))
                .toList();
        checkOrderOfArrival(sends);
        checkOrderOfSequences(inLog);
        inLog.forEach(this::checkTransaction);
        findEqualRecords(inLog.subList(Math.max(0, inLog.size() - MAX_COMPARED_BATCHES), inLog.size()));
    }

    private void lost(Send send, Produced attempt) {
        boolean isAllowed = attempt.acks() != Produced.ACKS_ALL
                || log.uncleanEpochAfter(attempt.leaderEpoch()).isPresent();
        findings.brokenUnless(
                isAllowed,
                FindingKind.LOST_WRITE,
                () -> story(attempt, attempt, sent(attempt) + ", and it is lost: " + send.reasonOfLoss(attempt))
                        .decidedBy(send.loss(attempt)));
    }

    private void abandoned(Send send) {
        List<LogRecord> records = send.records();
        List<LogRecord> left = records.stream()
                .filter(record -> resends.after(send, record).findAny().isEmpty())
                .toList();
        if (!records.isEmpty() && left.isEmpty()) {
            return;
        }
        Produced last = send.last();
        String what = left.size() < records.size()
                ? Story.of(left.get(0), evidence.texts())
                : Story.of(last.batch(), evidence.texts());
        String attempts = send.attemptCount() == 1 ? "" : ", after " + send.attemptCount() + " attempts";
        String end = resends.knowsAllAfter(send)
                ? ", and the producer has not sent it again"
                : "; the history does not show whether the application has sent its records again";
        findings.allowed(
                FindingKind.ABANDONED_WRITE,
                () -> story(
                        send.first(),
                        last,
                        "producer " + last.call().client() + " sent " + what + " to " + partition
                                + ", and it is not in the log: " + Send.reasonOfRetry(last) + " "
                                + Story.at(last.call()) + attempts + end));
    }

    /** The log has a batch although its producer has got no acknowledgement. So the application may have sent the records again. */
    private void checkResend(Send send) {
        for (LogRecord record : send.records()) {
            Optional<Produced> again = resends.after(send, record)
                    .filter(Send::isValid)
                    .map(later -> later.stored().get(0))
                    .filter(later -> later.partition().topic().equals(partition.topic()))
                    .findFirst();
            if (again.isPresent()) {
                Call call = again.get().call();
                findings.allowed(
                        FindingKind.DUPLICATE_BATCH,
                        () -> story(
                                send.first(),
                                again.get(),
                                "topic " + partition.topic() + " has " + Story.of(record, evidence.texts())
                                        + " twice: producer "
                                        + send.last().call().client() + " wrote it to " + partition + " "
                                        + Story.at(send.last().call()) + ", but " + Send.reasonOfRetry(send.last())
                                        + "; then producer " + call.client() + " sent the same key and value to "
                                        + again.get().partition() + " " + Story.at(call)
                                        + " as a new record, which the leader cannot recognize as a duplicate"));
                return;
            }
        }
    }

    private void doubled(Produced first, Produced second) {
        ProducerEpoch producer = first.batch().producer();
        boolean isPromised = producer.isIdempotent()
                && producer.equals(second.batch().producer())
                && first.batch().baseSequence() == second.batch().baseSequence();
        findings.brokenUnless(
                !isPromised,
                FindingKind.DUPLICATE_BATCH,
                () -> story(
                        first,
                        second,
                        sent(first) + " twice, at offsets " + first.offset() + " and " + second.offset() + ": "
                                + whyTwice(first, second)));
    }

    /** {@return why the log has a batch twice} */
    static String whyTwice(Produced first, Produced second) {
        String retry = first.call().beginMicros() == second.call().beginMicros()
                ? "the request arrived twice"
                : "the producer retried because " + Send.reasonOfRetry(first);
        return retry
                + (first.batch().producer().isIdempotent()
                        ? ", and the leader did not recognize the duplicate"
                        : ", and with enable.idempotence=false the leader cannot recognize a duplicate");
    }

    /** A producer without idempotence sends its batches over one connection, in their order. */
    private void checkOrderOfArrival(List<Send> sends) {
        Map<Sender, Send> highest = new HashMap<>();
        for (Send send : sends) {
            if (send.stored().isEmpty() || send.first().batch().producer().isIdempotent()) {
                continue;
            }
            Sender sender = send.first().call().sender();
            Send earlier = highest.get(sender);
            Produced later = send.stored().get(0);
            if (earlier == null || earlier.stored().get(0).offset() < later.offset()) {
                highest.put(sender, send);
            } else {
                Produced retried = earlier.stored().get(0);
                findings.allowed(
                        FindingKind.REORDERED_WRITE,
                        () -> story(
                                earlier.first(),
                                retried,
                                overtaken(retried, later) + ": the producer retried because "
                                        + Send.reasonOfRetry(earlier.first())
                                        + ", and with enable.idempotence=false the later batch did not wait"));
            }
        }
    }

    private void checkOrderOfSequences(List<Produced> inLog) {
        Map<ProducerEpoch, Produced> latest = new HashMap<>();
        for (Produced write : inLog) {
            Produced before = write.batch().producer().isIdempotent()
                    ? latest.put(write.batch().producer(), write)
                    : null;
            if (before != null) {
                int distance = before.batch().baseSequence() - write.batch().baseSequence();
                if (distance > 0 && distance < MAX_SEQUENCE_DISTANCE) {
                    findings.broken(
                            FindingKind.REORDERED_WRITE,
                            () -> story(
                                    before, write, overtaken(write, before) + ", although the producer is idempotent"));
                }
            }
        }
    }

    private String overtaken(Produced earlier, Produced later) {
        return sent(earlier) + " before " + Story.of(later.batch(), evidence.texts()) + ", but it has offset "
                + earlier.offset() + ", after offset " + later.offset();
    }

    private void checkTransaction(Produced write) {
        BatchFate fate = log.fate(log.indexFrom(write.offset()));
        if (fate != BatchFate.COMMITTED && fate != BatchFate.ABORTED) {
            return;
        }
        evidence.endOfTransaction(write.batch().producer(), write.call())
                .filter(end -> end.isCommit() != (fate == BatchFate.COMMITTED))
                .ifPresent(end -> findings.brokenUnless(
                        log.hadUncleanElection() || evidence.mayCoordinatorsHaveLost(),
                        FindingKind.TORN_TRANSACTION,
                        () -> Story.of(
                                        partition,
                                        write.call(),
                                        end.call(),
                                        sent(write) + " in a transaction of " + end.transactionalId()
                                                + ", and was told "
                                                + Story.at(end.call()) + " that the transaction is "
                                                + (end.isCommit()
                                                        ? "committed, but the log has it as aborted"
                                                        : "aborted, but the log has it as committed"))
                                .decidedBy(
                                        Optional.of(Decision.abort(write.batch().producer(), write.call()))
                                                .filter(abort -> end.isCommit()))));
    }

    private void findEqualRecords(List<Produced> inLog) {
        if (inLog.stream().map(WriteChecker::author).distinct().limit(2).count() < 2) {
            return;
        }
        Map<List<ByteBuffer>, Produced> firstWrites = new HashMap<>();
        for (Produced write : inLog) {
            if (!log.fate(log.indexFrom(write.offset())).isValid()) {
                continue;
            }
            for (LogRecord record : write.batch().records()) {
                Produced first =
                        record.value() == null ? null : firstWrites.putIfAbsent(Resends.contents(record), write);
                if (first != null && first.call().isOk() && !author(first).equals(author(write))) {
                    findings.allowed(
                            FindingKind.REPEATED_RECORD,
                            () -> story(
                                    first,
                                    write,
                                    "two producers wrote " + Story.of(record, evidence.texts()) + " to " + partition
                                            + ": "
                                            + first.call().client() + " " + Story.at(first.call()) + ", and "
                                            + write.call().client() + " " + Story.at(write.call())
                                            + "; Kafka stops an old instance of an application only if both instances have the same transactional.id"));
                }
            }
        }
    }

    private static String author(Produced write) {
        return write.call().client() + "/" + write.batch().producer().id();
    }

    private String sent(Produced write) {
        return "producer " + write.call().client() + " sent " + Story.of(write.batch(), evidence.texts()) + " to "
                + partition;
    }

    private Story story(Produced one, Produced other, String text) {
        return Story.of(partition, one.call(), other.call(), text);
    }
}
