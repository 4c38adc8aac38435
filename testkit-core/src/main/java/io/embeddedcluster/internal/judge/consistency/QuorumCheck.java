package io.embeddedcluster.internal.judge.consistency;

import io.embeddedcluster.history.Finding;
import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.internal.history.CauseSearch;
import io.embeddedcluster.internal.judge.operation.Call;
import io.embeddedcluster.internal.judge.operation.KafkaOperation;
import io.embeddedcluster.internal.judge.operation.QuorumOperation;
import io.embeddedcluster.internal.judge.operation.QuorumPosition;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Compares the zxids of the operations of ZooKeeper clients. It needs no data of the nodes, and is right for a history that begins late.
 *
 * @spec https://zookeeper.apache.org/doc/r3.9.4/zookeeperProgrammers.html#ch_zkGuarantees Consistency Guarantees
 */
public final class QuorumCheck {

    private static final int MAX_OF_A_KIND = 100;
    private static final long MICROS_PER_MILLI = 1_000;
    private static final Set<String> CAUSES = Set.of(
            "raft-leader-elected",
            "raft-leader-lost-majority",
            "quorum-not-serving",
            "quorum-read-only",
            "quorum-serving");

    private final List<QuorumOperation> operations;
    private final CauseSearch causes;

    private QuorumCheck(List<QuorumOperation> operations, List<JournalEntry> journal) {
        this.operations = operations;
        this.causes = new CauseSearch(journal, CAUSES, Set.of("quorum-not-serving", "quorum-read-only"));
    }

    /**
     * Returns the findings, the most serious first.
     *
     * @param history sorted by the beginning of the operations
     */
    public static List<Finding> of(List<KafkaOperation> history, List<JournalEntry> journal) {
        QuorumCheck check = new QuorumCheck(
                history.stream()
                        .filter(QuorumOperation.class::isInstance)
                        .map(QuorumOperation.class::cast)
                        .filter(operation -> operation.position().replyZxid() != QuorumPosition.NO_ZXID)
                        .toList(),
                journal);
        List<Finding> findings = new ArrayList<>(check.zxidsThatWentBack());
        findings.addAll(check.staleReads());
        return findings;
    }

    /** A reply on an earlier connection does not count by itself, because the network may have lost it. */
    private List<Finding> zxidsThatWentBack() {
        return operations.stream()
                .filter(operation ->
                        operation.position().replyZxid() < operation.position().seenZxid())
                .limit(MAX_OF_A_KIND)
                .map(this::wentBack)
                .toList();
    }

    private Finding wentBack(QuorumOperation operation) {
        Call call = operation.call();
        String story = "session " + call.client() + " had seen "
                + zxid(operation.position().seenZxid()) + ", but "
                + call.sender().node() + " answered its " + describe(operation) + " " + at(call) + " with "
                + zxid(operation.position().replyZxid());
        return finding(QuorumFindingKind.ZXID_WENT_BACK, Finding.Status.BROKEN, story, call, operation);
    }

    private List<Finding> staleReads() {
        Queue<QuorumOperation> laterWrites = operations.stream()
                .filter(operation -> operation.position().isWrite())
                .sorted(Comparator.comparingLong(write -> write.call().endMicros()))
                .collect(Collectors.toCollection(ArrayDeque::new));
        Map<String, QuorumOperation> newestWrites = new HashMap<>();
        List<Finding> findings = new ArrayList<>();
        for (QuorumOperation operation : operations) {
            while (!laterWrites.isEmpty() && endsBefore(laterWrites.element(), operation)) {
                QuorumOperation write = laterWrites.remove();
                write.position().parts().forEach(part -> newestWrites.merge(part, write, QuorumCheck::newer));
            }
            if (!operation.position().isWrite()) {
                for (String part : operation.position().parts()) {
                    QuorumOperation write = newestWrites.get(part);
                    if (write != null && misses(operation, write) && findings.size() < MAX_OF_A_KIND) {
                        findings.add(stale(operation, part, write));
                    }
                }
            }
        }
        return findings;
    }

    private static boolean endsBefore(QuorumOperation one, QuorumOperation other) {
        return one.call().endMicros() < other.call().beginMicros();
    }

    /** The zxid decides only between concurrent writes, because zxids begin again if a test wipes all quorum nodes. */
    private static QuorumOperation newer(QuorumOperation first, QuorumOperation second) {
        return endsBefore(first, second)
                        || second.position().writeZxid() > first.position().writeZxid()
                ? second
                : first;
    }

    private static boolean misses(QuorumOperation read, QuorumOperation write) {
        return read.position().replyZxid() < write.position().writeZxid();
    }

    private Finding stale(QuorumOperation read, String part, QuorumOperation write) {
        String story = "session " + read.call().client() + " read " + part + " " + at(read.call()) + " without the "
                + describe(write) + " that was acknowledged to session "
                + write.call().client() + " " + at(write.call())
                + ": " + read.call().sender().node() + " was at "
                + zxid(read.position().replyZxid())
                + ", and the write has " + zxid(write.position().writeZxid());
        return finding(QuorumFindingKind.STALE_READ, Finding.Status.ALLOWED, story, write.call(), read);
    }

    private Finding finding(
            QuorumFindingKind kind, Finding.Status status, String story, Call first, QuorumOperation last) {
        long endMicros = last.call().endMicros();
        return new Finding(
                kind.toString(),
                status,
                story,
                last.path(),
                last.call().client(),
                first.beginMicros(),
                endMicros,
                causes.of(story, first.beginMicros(), endMicros));
    }

    private static String describe(QuorumOperation operation) {
        return operation.function() + (operation.path().isEmpty() ? "" : " of " + operation.path());
    }

    private static String at(Call call) {
        return "at " + call.endMicros() / MICROS_PER_MILLI + " ms";
    }

    private static String zxid(long zxid) {
        return "zxid 0x" + Long.toHexString(zxid);
    }
}
