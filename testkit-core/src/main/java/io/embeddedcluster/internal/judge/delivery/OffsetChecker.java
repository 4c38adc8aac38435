package io.embeddedcluster.internal.judge.delivery;

import io.embeddedcluster.internal.judge.operation.Call;
import io.embeddedcluster.internal.judge.operation.Committed;
import io.embeddedcluster.internal.judge.operation.OffsetRead;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Compares the offsets that coordinators return for one group and partition with the commits.
 *
 * <p>A commit that was not acknowledged, or that is in a transaction, may take effect at any later time. A missing offset is no finding,
 * because offsets expire and can be deleted.
 */
final class OffsetChecker {

    private final Evidence evidence;
    private final Findings findings;
    private final List<OffsetRead> reads;

    /** The commits of each offset that a client has read. */
    private final Map<Long, List<Committed>> byOffset;

    /** The acknowledged commits outside of transactions, in the order of their answers. */
    private final List<Committed> certain;

    /** For each commit of {@link #certain}, the commit that began last among this one and the earlier ones. */
    private final List<Committed> latestBegun = new ArrayList<>();

    OffsetChecker(Evidence evidence, List<Committed> commits, List<OffsetRead> reads, Findings findings) {
        this.evidence = evidence;
        this.findings = findings;
        this.reads = reads;
        Set<Long> readOffsets = reads.stream().map(OffsetRead::offset).collect(Collectors.toSet());
        byOffset = commits.stream()
                .filter(commit -> readOffsets.contains(commit.offset()))
                .collect(Collectors.groupingBy(Committed::offset));
        certain = commits.stream()
                .filter(OffsetChecker::isCertain)
                .sorted(Comparator.comparingLong(commit -> commit.call().endMicros()))
                .toList();
        Committed latest = null;
        for (Committed commit : certain) {
            latest = latest == null
                            || latest.call().beginMicros() < commit.call().beginMicros()
                    ? commit
                    : latest;
            latestBegun.add(latest);
        }
    }

    private static boolean isCertain(Committed commit) {
        return commit.call().isOk() && !commit.isTransactional();
    }

    void check() {
        for (int i = 1; i < certain.size(); i++) {
            checkDirection(certain.get(i - 1), certain.get(i));
        }
        for (OffsetRead read : reads) {
            checkRead(read, reads.get(0));
        }
    }

    private void checkDirection(Committed before, Committed commit) {
        if (commit.offset() < before.offset()) {
            findings.allowed(
                    FindingKind.COMMIT_WENT_BACK,
                    () -> story(
                            before,
                            commit.call(),
                            commit.call().client() + " committed offset " + commit.offset() + " of "
                                    + commit.partition() + " " + Story.at(commit.call()) + ", after "
                                    + described(before) + "; group " + commit.group()
                                    + " may get the records in between again"));
        }
    }

    /** @param firstRead its offset may come from a commit before the history began */
    private void checkRead(OffsetRead read, OffsetRead firstRead) {
        int count = Search.firstIndex(
                certain, commit -> commit.call().endMicros() > read.call().beginMicros());
        Optional<Committed> latest = count == 0 ? Optional.empty() : Optional.of(latestBegun.get(count - 1));
        List<Committed> sources = byOffset.getOrDefault(read.offset(), List.of()).stream()
                .filter(commit -> commit.call().beginMicros() < read.call().endMicros())
                .toList();
        if (sources.isEmpty()
                || sources.stream().anyMatch(source -> !isAborted(source, read) && !isReplaced(source, latest))) {
            return;
        }
        Committed source = sources.get(sources.size() - 1);
        if (!isAborted(source, read)) {
            lost(read, latest.orElseThrow());
        } else if (latest.isPresent() || firstRead.offset() != read.offset()) {
            findings.brokenUnless(
                    evidence.mayCoordinatorsHaveLost(),
                    FindingKind.ABORTED_COMMIT,
                    () -> story(
                                    source,
                                    read.call(),
                                    described(read) + ", but " + described(source)
                                            + " in a transaction that it has aborted")
                            .decidedBy(Optional.of(Decision.abort(source.producer(), source.call()))));
        }
    }

    private boolean isAborted(Committed commit, OffsetRead read) {
        return commit.isTransactional()
                && evidence.endOfTransaction(commit.producer(), commit.call())
                        .filter(end -> !end.isCommit()
                                && end.call().endMicros() < read.call().beginMicros())
                        .isPresent();
    }

    private static boolean isReplaced(Committed commit, Optional<Committed> latest) {
        return isCertain(commit)
                && latest.filter(later ->
                                commit.call().endMicros() < later.call().beginMicros())
                        .isPresent();
    }

    /** As in Kafka, a coordinator that does not know yet that it was replaced still answers from its own state. */
    private void lost(OffsetRead read, Committed latest) {
        boolean mayBeFormer =
                !read.call().sender().node().equals(latest.call().sender().node())
                        && read.coordinatorEpoch() <= latest.coordinatorEpoch();
        findings.brokenUnless(
                mayBeFormer || evidence.mayCoordinatorsHaveLost(),
                FindingKind.LOST_COMMIT,
                () -> story(
                        latest,
                        read.call(),
                        described(read) + ", although " + described(latest) + " at "
                                + latest.call().sender().node()));
    }

    private static String described(OffsetRead read) {
        return read.call().sender().node() + " told " + read.call().client() + " " + Story.at(read.call())
                + " that group " + read.group() + " has committed offset " + read.offset() + " of " + read.partition();
    }

    private static String described(Committed commit) {
        return commit.call().client() + " had committed offset " + commit.offset() + " " + Story.at(commit.call());
    }

    private static Story story(Committed commit, Call later, String text) {
        return Story.of(commit.partition(), commit.call(), later, text).inGroup(commit.group());
    }
}
