package io.embeddedcluster.internal.judge.delivery;

import io.embeddedcluster.internal.engine.kafka.BatchFate;
import io.embeddedcluster.internal.judge.operation.Fetched;
import io.embeddedcluster.internal.kafka.record.RecordBatch;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Compares what the consumers of one partition have got with its log. */
final class ReadChecker {

    private final Evidence evidence;
    private final LeaderLog log;
    private final Findings findings;

    /** The indexes of the batches of aborted and open transactions. */
    private final List<Integer> invalid;

    ReadChecker(Evidence evidence, LeaderLog log, Findings findings) {
        this.evidence = evidence;
        this.log = log;
        this.findings = findings;
        invalid = IntStream.range(0, log.size())
                .filter(index -> log.fate(index) == BatchFate.ABORTED || log.fate(index) == BatchFate.OPEN)
                .boxed()
                .toList();
    }

    void check(Fetched fetch) {
        long lastOffset = fetch.endOffset() - 1;
        if (!fetch.hasRecords() || log.mayBeGone(lastOffset)) {
            return;
        }
        if (log.has(lastOffset, fetch.lastEpoch())) {
            checkBeginning(fetch);
            checkTransactions(fetch);
            return;
        }
        Optional<Integer> unclean = log.uncleanEpochAfter(fetch.lastEpoch());
        findings.brokenUnless(
                unclean.isPresent(),
                FindingKind.UNCOMMITTED_READ,
                () -> story(
                                fetch,
                                got(fetch, lastOffset) + ", but the log does not have this record"
                                        + unclean.map(epoch -> ": an unclean election (leader epoch " + epoch
                                                        + ") has removed it")
                                                .orElse(""))
                        .decidedBy(Optional.of(Decision.election(log, fetch.lastEpoch(), fetch.call()))));
    }

    private void checkBeginning(Fetched fetch) {
        if (fetch.firstOffset() > fetch.offset()) {
            log.firstValid(fetch.offset(), fetch.firstOffset())
                    .ifPresent(skipped -> findings.broken(
                            FindingKind.SKIPPED_RECORDS,
                            () -> story(
                                    fetch,
                                    got(fetch, fetch.firstOffset()) + ", but had asked for offset " + fetch.offset()
                                            + ", and the log has offset " + skipped)));
        }
    }

    private void checkTransactions(Fetched fetch) {
        long from = Math.max(fetch.offset(), fetch.firstOffset());
        for (int i = Search.firstIndex(invalid, index -> log.batch(index).lastOffset() >= from);
                i < invalid.size();
                i++) {
            RecordBatch batch = log.batch(invalid.get(i));
            if (batch.baseOffset() >= fetch.endOffset()) {
                return;
            }
            boolean isAborted = log.fate(invalid.get(i)) == BatchFate.ABORTED;
            if (!log.mayBeGone(batch.baseOffset()) && looksValid(fetch, batch, isAborted)) {
                findings.brokenUnless(
                        !fetch.isReadCommitted() || log.hadUncleanElection(),
                        FindingKind.ABORTED_READ,
                        () -> story(
                                        fetch,
                                        got(fetch, batch.baseOffset()) + " as a valid record, but its transaction is "
                                                + (isAborted ? "aborted" : "still open")
                                                + "; the consumer has isolation.level="
                                                + (fetch.isReadCommitted() ? "read_committed" : "read_uncommitted"))
                                .decidedBy(evidence.abortOf(log, batch.baseOffset())
                                        .filter(abort -> isAborted)));
                return;
            }
        }
    }

    /** With {@code read_uncommitted}, a record of an open transaction does no harm unless the transaction is aborted later. */
    private static boolean looksValid(Fetched fetch, RecordBatch batch, boolean isAborted) {
        if (!fetch.isReadCommitted()) {
            return isAborted;
        }
        return fetch.aborted().stream()
                .noneMatch(
                        start -> start.producerId() == batch.producerId() && start.firstOffset() <= batch.baseOffset());
    }

    private static String got(Fetched fetch, long offset) {
        return "consumer " + fetch.call().client() + " got offset " + offset + " of " + fetch.partition() + " from "
                + fetch.call().sender().node() + " " + Story.at(fetch.call());
    }

    private static Story story(Fetched fetch, String text) {
        return Story.of(fetch.partition(), fetch.call(), fetch.call(), text);
    }
}
