package io.embeddedcluster.internal.delivery;

import io.embeddedcluster.internal.operation.Call;
import io.embeddedcluster.internal.operation.Committed;
import io.embeddedcluster.internal.operation.Fetched;
import io.embeddedcluster.internal.operation.OffsetRead;
import java.util.Optional;

/** Looks at where a member of a group begins to read a partition, and at how it goes on. Kafka allows all that this class finds. */
final class HandoverChecker {

    private final Tenure tenure;
    private final LeaderLog log;
    private final Findings findings;

    HandoverChecker(Tenure tenure, LeaderLog log, Findings findings) {
        this.tenure = tenure;
        this.log = log;
        this.findings = findings;
    }

    void check() {
        Optional<Tenure> before = tenure.previousReader();
        before.ifPresent(this::checkRedelivery);
        before.ifPresent(this::checkCommitBeforeLeaving);
        OffsetRead start = tenure.start;
        if (start == null) {
            return;
        }
        long position = Math.max(start.offset(), before.map(Tenure::fetchedEnd).orElse(0L));
        boolean isFirst = true;
        for (Fetched fetch : tenure.fetches) {
            if (fetch.offset() > position) {
                checkGap(position, fetch, isFirst);
            }
            position = Math.max(position, fetch.endOffset());
            isFirst = false;
        }
    }

    private void checkRedelivery(Tenure before) {
        tenure.fetches.stream()
                .filter(Fetched::hasRecords)
                .findFirst()
                .ifPresent(again -> before.deliveryOf(again.offset())
                        .ifPresent(first -> findings.allowed(
                                FindingKind.REDELIVERED_RECORDS,
                                () -> story(
                                        first.call(),
                                        again.call(),
                                        "group " + tenure.group() + " got "
                                                + Story.offsets(
                                                        again.offset(),
                                                        Math.min(before.fetchedEnd(), tenure.fetchedEnd()))
                                                + " of " + tenure.partition + " twice: "
                                                + whyTwice(before, first, tenure, again)))));
    }

    /** {@return why two members have got the same record} */
    static String whyTwice(Tenure before, Fetched first, Tenure after, Fetched again) {
        return "consumer " + before.client() + " fetched " + Story.at(first.call()) + ", but " + before.ending()
                + " before it had committed; so consumer " + after.client() + ", which got the partition "
                + Story.at(after.assignment.call()) + ", fetched again " + Story.at(again.call());
    }

    private void checkCommitBeforeLeaving(Tenure before) {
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
                                    + tenure.partition
                                    + ", which covers all records that it had fetched, and then "
                                    + before.ending()
                                    + "; the next consumer began at this offset, so group "
                                    + tenure.group()
                                    + " has lost each record that was committed before its work was done"));
        }
    }

    private void checkGap(long position, Fetched fetch, boolean isFirst) {
        log.firstValid(position, fetch.offset())
                .ifPresent(skipped -> findings.allowed(
                        FindingKind.SKIPPED_RECORDS,
                        () -> story(
                                tenure.assignment.call(),
                                fetch.call(),
                                "group " + tenure.group() + " never got " + Story.offsets(skipped, fetch.offset())
                                        + " of " + tenure.partition + ": "
                                        + (isFirst
                                                ? tenure.reasonOfStart()
                                                : tenure.client() + " asked for a later offset "
                                                        + Story.at(fetch.call())))));
    }

    private Story story(Call one, Call other, String text) {
        return Story.of(tenure.partition, one, other, text).inGroup(tenure.group());
    }
}
