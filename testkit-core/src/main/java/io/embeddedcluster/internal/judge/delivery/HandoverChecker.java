package io.embeddedcluster.internal.judge.delivery;

import io.embeddedcluster.internal.judge.operation.Call;
import io.embeddedcluster.internal.judge.operation.Committed;
import io.embeddedcluster.internal.judge.operation.Fetched;
import io.embeddedcluster.internal.judge.operation.OffsetRead;
import java.util.Optional;

/** Looks at where a member of a group begins to read a partition, and at how it goes on. Kafka allows all that this class finds. */
final class HandoverChecker {

    private final Tenure tenure;
    private final LeaderLog log;
    private final Commits commits;
    private final Findings findings;

    HandoverChecker(Tenure tenure, LeaderLog log, Commits commits, Findings findings) {
        this.tenure = tenure;
        this.log = log;
        this.commits = commits;
        this.findings = findings;
    }

    void check() {
        if (tenure.isUncertain) {
            return;
        }
        Optional<Tenure> before = tenure.previousReader();
        before.ifPresent(this::checkRedelivery);
        OffsetRead start = tenure.start;
        if (start == null) {
            return;
        }
        long position = Math.max(start.offset(), 0);
        boolean isFirst = true;
        for (Fetched fetch : tenure.fetches) {
            checkGap(position, fetch, isFirst);
            position = Math.max(position, fetch.endOffset());
            isFirst = false;
        }
    }

    private void checkRedelivery(Tenure before) {
        tenure.fetches.stream().filter(Fetched::hasRecords).findFirst().ifPresent(again -> {
            long end = Math.min(before.delivered.endOfRun(again.offset()), tenure.delivered.endOfRun(again.offset()));
            log.firstValid(again.offset(), end)
                    .ifPresent(offset -> before.deliveryOf(offset)
                            .ifPresent(first -> findings.allowed(
                                    FindingKind.REDELIVERED_RECORDS,
                                    () -> story(
                                            first.call(),
                                            again.call(),
                                            "group " + tenure.group() + " got " + Story.offsets(offset, end) + " of "
                                                    + tenure.partition + " twice: "
                                                    + new Handover(before, first, tenure, again)
                                                            .explain(offset, commits)))));
        });
    }

    /** A correct member sends the same requests as a member that commits before its work. So this is only a hint. */
    void hint() {
        tenure.previousReader().ifPresent(before -> {
            Committed commit = before.lastCommit;
            OffsetRead start = tenure.start;
            if (commit != null
                    && start != null
                    && before.leave != null
                    && commit.offset() == before.fetchedEnd()
                    && start.offset() == commit.offset()) {
                findings.allowed(
                        FindingKind.LEFT_AFTER_COMMIT,
                        () -> story(
                                commit.call(),
                                start.call(),
                                "consumer " + before.client() + " committed offset " + commit.offset() + " of "
                                        + tenure.partition + ", which covers all records that it had fetched, and then "
                                        + before.ending() + "; the next consumer of group " + tenure.group()
                                        + " got this offset. The history does not show whether the work came before the commit"));
            }
        });
    }

    /** Records that the group has got at another time are no gap. */
    private void checkGap(long position, Fetched fetch, boolean isFirst) {
        long from = tenure.deliveredToGroup.endOfRun(position);
        while (from < fetch.offset()) {
            long end = Math.min(fetch.offset(), tenure.deliveredToGroup.endOfGap(from));
            log.firstValid(from, end)
                    .ifPresent(skipped -> findings.allowed(
                            FindingKind.SKIPPED_RECORDS,
                            () -> story(
                                    tenure.assignment.call(),
                                    fetch.call(),
                                    "group " + tenure.group() + " never got " + Story.offsets(skipped, end) + " of "
                                            + tenure.partition + ": "
                                            + (isFirst
                                                    ? tenure.reasonOfStart()
                                                    : tenure.client() + " asked for a later offset "
                                                            + Story.at(fetch.call())))));
            from = tenure.deliveredToGroup.endOfRun(end);
        }
    }

    private Story story(Call one, Call other, String text) {
        return Story.of(tenure.partition, one, other, text).inGroup(tenure.group());
    }
}
