package io.embeddedcluster.internal.judge.delivery;

import io.embeddedcluster.history.Finding;
import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.internal.judge.operation.Acknowledged;
import io.embeddedcluster.internal.judge.operation.Assigned;
import io.embeddedcluster.internal.judge.operation.Call;
import io.embeddedcluster.internal.judge.operation.Committed;
import io.embeddedcluster.internal.judge.operation.Heartbeat;
import io.embeddedcluster.internal.judge.operation.Joined;
import io.embeddedcluster.internal.judge.operation.KafkaOperation;
import io.embeddedcluster.internal.judge.operation.Left;
import io.embeddedcluster.internal.judge.operation.OffsetRead;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Finds all that a history shows about the delivery of records. The time is nearly linear in the number of operations. */
public final class DeliveryCheck {

    private final Evidence evidence;
    private final Findings findings = new Findings();

    private DeliveryCheck(Evidence evidence) {
        this.evidence = evidence;
    }

    /** {@return the findings with their causes, the most serious first} */
    public static List<Finding> of(Evidence evidence, List<JournalEntry> journal) {
        DeliveryCheck check = new DeliveryCheck(evidence);
        Resends resends = new Resends(evidence);
        evidence.logs().forEach(log -> check.partition(log, resends));
        check.offsets();
        new FencingChecker(evidence, check.findings).check();
        check.owners();
        return check.findings.explainedBy(journal);
    }

    /** {@return what correct applications do as well, but may explain a failed test; effects explain more, so there is no hint beside them} */
    public static List<Finding> hints(Evidence evidence, boolean hasEffects, List<JournalEntry> journal) {
        if (hasEffects) {
            return List.of();
        }
        DeliveryCheck check = new DeliveryCheck(evidence);

        check.handovers().forEach(HandoverChecker::hint);
        evidence.all(Acknowledged.class)
                .filter(each ->
                        each.type() == Acknowledged.Type.REJECT && each.call().isOk())
                .forEach(check::hintAtRejection);
        return check.findings.explainedBy(journal);
    }

    private void hintAtRejection(Acknowledged rejection) {
        Call call = rejection.call();
        String group = rejection.member().group();
        findings.allowed(
                FindingKind.REJECTED_RECORDS,
                () -> Story.of(
                                rejection.partition(),
                                call,
                                call,
                                "consumer " + call.client() + " rejected "
                                        + Story.offsets(rejection.firstOffset(), rejection.lastOffset() + 1) + " of "
                                        + rejection.partition() + " " + Story.at(call.beginMicros())
                                        + ", and share group " + group + " never gets a rejected record again")
                        .inGroup(group));
    }

    private void partition(LeaderLog log, Resends resends) {
        new WriteChecker(evidence, log, resends, findings).check();
        evidence.reads(log.partition()).forEach(new ReadChecker(evidence, log, findings)::check);
        evidence.shareReaders(log.partition())
                .forEach(reader -> new ShareChecker(evidence, reader, log, findings).check());
    }

    private void offsets() {
        Map<GroupPartition, List<OffsetRead>> reads =
                evidence.grouped(OffsetRead.class, read -> new GroupPartition(read.group(), read.partition()));
        evidence.grouped(Committed.class, commit -> new GroupPartition(commit.group(), commit.partition()))
                .forEach((key, commits) ->
                        new OffsetChecker(evidence, commits, reads.getOrDefault(key, List.of()), findings).check());
    }

    private Stream<HandoverChecker> handovers() {
        Commits commits = new Commits(evidence);
        return Tenures.of(evidence).all().stream()
                .flatMap(
                        tenure -> evidence
                                .log(tenure.partition)
                                .map(log -> new HandoverChecker(tenure, log, commits, findings))
                                .stream());
    }

    private void owners() {
        handovers().forEach(HandoverChecker::check);
        Map<String, List<Left>> leaves =
                evidence.grouped(Left.class, left -> left.member().group());
        Map<String, List<Joined>> joins =
                evidence.grouped(Joined.class, joined -> joined.member().group());
        Map<String, List<Heartbeat>> heartbeats = evidence.grouped(
                Heartbeat.class, heartbeat -> heartbeat.member().group());
        evidence.grouped(Assigned.class, assigned -> assigned.member().group()).forEach((group, assignments) -> {
            List<Left> left = leaves.getOrDefault(group, List.of());
            List<Assigned> classic =
                    assignments.stream().filter(Assigned::isClassic).toList();
            ClassicGroupChecker checker = new ClassicGroupChecker(findings);
            checker.checkOwners(classic);
            left.forEach(each -> checker.checkRestart(each, classic));
            Stream.<List<? extends KafkaOperation>>of(
                            assignments,
                            left,
                            joins.getOrDefault(group, List.of()),
                            heartbeats.getOrDefault(group, List.of()))
                    .<KafkaOperation>flatMap(List::stream)
                    .sorted(Comparator.comparingLong(each -> each instanceof Assigned
                            ? each.call().endMicros()
                            : each.call().beginMicros()))
                    .forEach(new OwnerChecker(findings)::add);
        });
    }
}
