package io.embeddedcluster.internal.judge.delivery;

import io.embeddedcluster.internal.judge.operation.Committed;
import io.embeddedcluster.internal.judge.operation.Fetched;
import io.embeddedcluster.internal.judge.operation.OffsetRead;
import io.embeddedcluster.internal.judge.operation.PartitionId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One group, or one consumer whose group is unknown, with its fetches of one partition.
 *
 * @param group empty for a single consumer
 * @param fetches sorted by their beginning
 */
record PartitionReader(String name, String group, List<Tenure> tenures, List<Fetched> fetches) implements Recipient {
    /** {@return the readers of a partition} */
    static List<PartitionReader> allOf(PartitionId partition, Tenures tenures) {
        List<PartitionReader> readers = new ArrayList<>();
        tenures.all().stream()
                .filter(tenure -> tenure.partition.equals(partition) && !tenure.isUncertain)
                .collect(Collectors.groupingBy(Tenure::group, TreeMap::new, Collectors.toList()))
                .forEach((group, own) -> readers.add(new PartitionReader(
                        "group " + group,
                        group,
                        own,
                        sorted(own.stream()
                                .flatMap(tenure ->
                                        Stream.concat(tenure.fetches.stream(), tenure.lateFetches.stream()))))));
        Stream.concat(
                        tenures.withoutGroup().stream(),
                        tenures.all().stream()
                                .filter(tenure -> tenure.isUncertain)
                                .flatMap(tenure -> tenure.fetches.stream()))
                .filter(fetch -> fetch.partition().equals(partition))
                .collect(Collectors.groupingBy(fetch -> fetch.call().client(), TreeMap::new, Collectors.toList()))
                .forEach((client, own) ->
                        readers.add(new PartitionReader("consumer " + client, "", List.of(), sorted(own.stream()))));
        return readers;
    }

    private static List<Fetched> sorted(Stream<Fetched> fetches) {
        return fetches.sorted(Comparator.comparingLong(fetch -> fetch.call().beginMicros()))
                .toList();
    }

    /** {@return the fetches that have delivered a record before this time} */
    private Stream<Fetched> deliveries(long offset, long beforeMicros) {
        return fetches.stream()
                .takeWhile(fetch -> fetch.call().beginMicros() < beforeMicros)
                .filter(fetch -> fetch.delivers(offset) && fetch.call().endMicros() < beforeMicros);
    }

    @Override
    public boolean hasGot(long offset, long beforeMicros) {
        return deliveries(offset, beforeMicros).findAny().isPresent();
    }

    @Override
    public Reason progress(InputRecord record, Commits commits) {
        return deliveries(record.offset(), Long.MAX_VALUE)
                .reduce((earlier, later) -> later)
                .map(fetch -> afterFetch(record, fetch, commits))
                .orElseGet(() -> withoutFetch(record))
                .inGroup(group);
    }

    private Reason afterFetch(InputRecord record, Fetched fetch, Commits commits) {
        String fetched = Story.fetched(fetch) + " " + record;
        if (group.isEmpty()) {
            return Reason.of(
                    fetched + ", and the history does not show what the consumer has done with it", fetch.call());
        }
        GroupPartition key = new GroupPartition(group, fetch.partition());
        Optional<Committed> last =
                commits.last(key, Long.MAX_VALUE).filter(commit -> commit.offset() > record.offset());
        Optional<Committed> attempt = last.map(latest ->
                        commits.firstBeyond(key, record.offset(), fetch).orElse(latest))
                .or(() -> commits.lastAttempt(key, record.offset(), fetch, Long.MAX_VALUE));
        Optional<Tenure> skipping = tenures.stream()
                .filter(next -> !next.fetches.isEmpty()
                        && next.fetches.get(0).call().beginMicros()
                                > fetch.call().endMicros()
                        && next.fetches.get(0).offset() > record.offset())
                .findFirst();
        if (attempt.isEmpty() && skipping.isPresent()) {
            return Reason.of(
                    fetched + ", and " + name
                            + " has not committed it; the next owner of the partition did not get it: "
                            + skipping.get().reasonOfStart(),
                    fetch.call(),
                    skipping.get().assignment.call());
        }
        if (attempt.isEmpty()) {
            return Reason.of(fetched + ", and " + name + " has not committed it since", fetch.call());
        }
        String end = last.filter(commits::hasTakenEffect).isPresent() ? "; so " + name + " never gets it again" : "";
        return Reason.of(
                fetched + ", and " + commits.describe(attempt.get()) + end,
                fetch.call(),
                attempt.get().call());
    }

    private Reason withoutFetch(InputRecord record) {
        for (Tenure tenure : tenures) {
            Optional<Fetched> later = tenure.fetches.stream()
                    .filter(fetch -> fetch.offset() > record.offset())
                    .findFirst();
            if (later.isPresent()) {
                return Reason.of(
                        whySkipped(record, tenure, later.get()),
                        tenure.assignment.call(),
                        later.get().call());
            }
        }
        return Reason.of(name + " has not fetched " + record + " since the history began");
    }

    private String whySkipped(InputRecord record, Tenure tenure, Fetched later) {
        OffsetRead start = tenure.start;
        if (start != null && start.offset() > record.offset()) {
            return name + " has not fetched " + record + " since the history began: its committed offset was "
                    + start.offset() + " already";
        }
        return name + " never got " + record + ": "
                + (later.equals(tenure.fetches.get(0))
                        ? tenure.reasonOfStart()
                        : tenure.client() + " asked for a later offset " + Story.at(later.call()));
    }

    @Override
    public Optional<Reason> repetition(InputRecord record, long firstMicros, long secondMicros, Commits commits) {
        List<Fetched> both = deliveries(record.offset(), secondMicros).limit(2).toList();
        if (both.size() < 2) {
            return Optional.empty();
        }
        Fetched first = both.get(0);
        Fetched again = both.get(1);
        String text = tenureOf(first)
                .flatMap(before -> tenureOf(again)
                        .filter(after -> !after.equals(before))
                        .map(after -> new Handover(before, first, after, again).explain(record.offset(), commits)))
                .orElseGet(() -> Story.fetched(first) + " " + record + ", and " + Story.fetched(again) + " it again");
        return Optional.of(Reason.of(text, first.call(), again.call()).inGroup(group));
    }

    private Optional<Tenure> tenureOf(Fetched fetch) {
        return tenures.stream().filter(tenure -> tenure.fetches.contains(fetch)).findFirst();
    }
}
