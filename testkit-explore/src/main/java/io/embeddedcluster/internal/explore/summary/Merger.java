package io.embeddedcluster.internal.explore.summary;

import io.embeddedcluster.internal.explore.plan.Shard;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Joins the summaries that the jobs of a pipeline have written for the parts of their explorations. */
public final class Merger {

    private Merger() {}

    /**
     * Returns one summary for each test. Its time is the time of the slowest part.
     *
     * @throws IllegalArgumentException if a part of a test is missing or comes twice, or if the jobs disagree about the number of parts
     */
    public static List<Summary> merge(List<Summary> parts) {
        return parts.stream()
                .sorted(Comparator.comparingInt(part -> part.shard().number()))
                .collect(Collectors.groupingBy(Summary::test, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(Merger::ofOneTest)
                .toList();
    }

    private static Summary ofOneTest(List<Summary> parts) {
        Summary first = parts.get(0);
        List<Shard> given = parts.stream().map(Summary::shard).toList();
        int count = first.shard().count();
        if (!given.equals(IntStream.rangeClosed(1, count)
                .mapToObj(number -> new Shard(number, count))
                .toList())) {
            throw new IllegalArgumentException(first.test() + " has the shards " + given
                    + " (expected: each shard from 1/" + count + " to " + count + "/" + count + " once)");
        }
        boolean hasExplored = parts.stream().anyMatch(part -> part.obstacle().isEmpty());
        List<Summary> hindered = parts.stream()
                .filter(part -> !part.obstacle().isEmpty() && !part.isPostponed())
                .toList();
        if (!hindered.isEmpty() && hasExplored) {
            throw new IllegalArgumentException(first.test() + " was not explored in shard "
                    + hindered.get(0).shard() + " (expected: a test that behaves alike in all jobs), because "
                    + hindered.get(0).obstacle());
        }
        return new Summary(
                first.test(),
                Shard.WHOLE,
                parts.stream().mapToInt(Summary::runCount).sum(),
                Collections.max(parts.stream().map(Summary::time).toList()),
                withEachBugOnce(parts),
                hasExplored ? "" : hindered.stream().findFirst().orElse(first).obstacle(),
                parts.stream()
                        .filter(Summary::isFlaky)
                        .findFirst()
                        .orElse(first)
                        .flakiness(),
                parts.stream()
                        .flatMap(part -> part.remarks().stream())
                        .distinct()
                        .toList(),
                parts.stream()
                        .flatMap(part -> part.untriedKinds().stream())
                        .distinct()
                        .toList(),
                first.isBySwitch());
    }

    private static List<Summary.Row> withEachBugOnce(List<Summary> parts) {
        Set<String> seen = new HashSet<>();
        return parts.stream()
                .flatMap(part -> part.rows().stream())
                .map(row -> row.signature().isEmpty() || seen.add(row.result() + row.signature()) ? row : row.again())
                .toList();
    }
}
