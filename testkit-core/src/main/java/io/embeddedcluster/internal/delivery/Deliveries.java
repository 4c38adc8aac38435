package io.embeddedcluster.internal.delivery;

import io.embeddedcluster.internal.operation.Call;
import io.embeddedcluster.internal.operation.Committed;
import io.embeddedcluster.internal.operation.Fetched;
import io.embeddedcluster.internal.operation.OffsetRead;
import io.embeddedcluster.internal.operation.PartitionId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Tells what happened to a record on its way to the application. */
final class Deliveries {

    private final Evidence evidence;
    private final Map<PartitionId, List<Tenure>> tenures;
    private final Map<PartitionId, List<Send>> sends = new HashMap<>();

    /**
     * An explanation.
     *
     * @param group the group that it is about; empty if it is about no group
     */
    record Reason(String text, String group) {}

    Deliveries(Evidence evidence) {
        this.evidence = evidence;
        tenures = Tenures.of(evidence).stream().collect(Collectors.groupingBy(tenure -> tenure.partition));
    }

    List<Send> sends(LeaderLog log) {
        return sends.computeIfAbsent(log.partition(), partition -> Send.allOf(evidence.writes(partition), log));
    }

    /** {@return why the application has seen these records, which have the same name, more than once} */
    Reason whyTwice(List<InputRecord> records) {
        InputRecord record = records.get(0);
        if (records.size() > 1) {
            return new Reason(
                    "the log has it at " + record + " and at " + records.get(1) + ": "
                            + whyWrittenTwice(record, records.get(1)),
                    "");
        }
        for (Tenure tenure : tenures(record)) {
            Optional<Fetched> again = tenure.deliveryOf(record.offset());
            Optional<Tenure> before = again.flatMap(delivered -> tenure.previousReader());
            Optional<Fetched> first = before.flatMap(earlier -> earlier.deliveryOf(record.offset()));
            if (first.isPresent()) {
                return new Reason(
                        HandoverChecker.whyTwice(before.get(), first.get(), tenure, again.get()), tenure.group());
            }
        }
        List<Fetched> fetches = fetches(record);
        if (fetches.size() < 2) {
            return new Reason(
                    fetches.isEmpty()
                            ? "no consumer has fetched " + record + " since the history began"
                            : fetched(fetches.get(0)) + " " + record
                                    + ", and no consumer got it again; so the application itself has repeated its work",
                    "");
        }
        return new Reason(
                fetched(fetches.get(0)) + " " + record + ", and " + fetched(fetches.get(1)) + " it again", "");
    }

    private String whyWrittenTwice(InputRecord first, InputRecord second) {
        long baseOffset = first.log().batch(first.batchIndex()).baseOffset();
        return sends(first.log()).stream()
                .map(Send::stored)
                .filter(copies ->
                        copies.size() > 1 && copies.get(0).offset() == baseOffset && first.log() == second.log())
                .findFirst()
                .map(copies -> WriteChecker.whyTwice(copies.get(0), copies.get(1)))
                .orElse("applications have sent it twice");
    }

    /** {@return why the application has not processed a record} */
    Reason whyNever(InputRecord record) {
        List<Tenure> owners = tenures(record);
        for (Tenure tenure : owners) {
            Optional<Fetched> fetch = tenure.deliveryOf(record.offset());
            Committed commit = tenure.lastCommit;
            if (fetch.isPresent() && commit != null && commit.offset() > record.offset()) {
                return new Reason(
                        fetched(fetch.get()) + " " + record + ", and committed offset " + commit.offset() + " "
                                + Story.at(commit.call()) + " although the work was not done; so group "
                                + tenure.group() + " never gets it again",
                        tenure.group());
            }
        }
        for (Tenure tenure : owners) {
            if (!tenure.fetches.isEmpty()
                    && tenure.fetches.get(0).offset() > record.offset()
                    && tenure.previousReader().isEmpty()) {
                OffsetRead start = tenure.start;
                return new Reason(
                        "group " + tenure.group() + " never got " + record + ": "
                                + (start != null && start.offset() > record.offset()
                                        ? "its committed offset was " + start.offset() + " already"
                                        : tenure.reasonOfStart()),
                        tenure.group());
            }
        }
        List<Fetched> fetches = fetches(record);
        return new Reason(
                fetches.isEmpty()
                        ? "no consumer has fetched " + record + " so far"
                        : fetched(fetches.get(fetches.size() - 1)) + " " + record
                                + ", and has not committed it; the consumer may be stuck, or still at work",
                "");
    }

    /** {@return how a record of an aborted transaction has reached the application} */
    String whyAborted(InputRecord record) {
        return fetches(record).stream()
                .filter(fetch -> !fetch.isReadCommitted())
                .findFirst()
                .map(fetch -> fetched(fetch) + " " + record + " with isolation.level=read_uncommitted")
                .orElse("no consumer has fetched " + record + " with isolation.level=read_uncommitted");
    }

    /** {@return when the application has got two records} */
    String whyReordered(InputRecord earlier, InputRecord later) {
        List<Fetched> first = fetches(earlier);
        List<Fetched> second = fetches(later);
        if (first.isEmpty() || second.isEmpty()) {
            return "the history does not show who has fetched them";
        }
        Call one = first.get(0).call();
        return one.client().equals(second.get(0).call().client())
                        && one.beginMicros() <= second.get(0).call().beginMicros()
                ? "consumer " + one.client() + " got them in the right order, so the application has changed it"
                : fetched(first.get(0)) + " " + earlier + ", and " + fetched(second.get(0)) + " " + later;
    }

    private List<Tenure> tenures(InputRecord record) {
        return tenures.getOrDefault(record.log().partition(), List.of());
    }

    private List<Fetched> fetches(InputRecord record) {
        return evidence.reads(record.log().partition()).stream()
                .filter(fetch -> fetch.delivers(record.offset()))
                .toList();
    }

    private static String fetched(Fetched fetch) {
        return Story.at(fetch.call()) + " consumer " + fetch.call().client() + " fetched";
    }
}
