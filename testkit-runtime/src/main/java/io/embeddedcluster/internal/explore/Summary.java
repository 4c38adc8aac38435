package io.embeddedcluster.internal.explore;

import io.embeddedcluster.internal.moment.ArmedFault;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Says what an exploration has tried.
 *
 * @param obstacle why the test was not explored; empty if it was
 * @param remarks one sentence each, such as why the runs have followed one another
 */
public record Summary(
        String test, Shard shard, int runCount, Duration time, List<Row> rows, String obstacle, List<String> remarks) {

    /**
     * One case with its result.
     *
     * @param failure the first line of the failure, or empty
     * @param triedAgo for a case that was not tried, how many explorations ago it was tried last; otherwise 0
     */
    record Row(String name, List<ArmedFault.Aim> aims, Result result, String failure, int triedAgo) {

        String moment() {
            return aims.get(0).moment();
        }
    }

    /** {@return whether the exploration has found a bug} */
    public boolean hasFinds() {
        return rows.stream().anyMatch(row -> row.result() == Result.FOUND);
    }

    /** {@return the numbers of the results, the finds, and a table of all moments and faults} */
    public String text() {
        String title = "Exploration of " + test + (shard.equals(Shard.WHOLE) ? "" : ", shard " + shard) + ": ";
        if (!obstacle.isEmpty()) {
            return title + "not explored, because " + obstacle + "\n";
        }
        StringBuilder text = new StringBuilder(
                title + rows.size() + " cases, " + runCount + " runs in " + time.toSeconds() + " s\n");
        byResult(rows).forEach((result, some) -> text.append("  " + some.size() + " " + result.words + "\n"));
        long earlierCount = rows.stream().filter(row -> row.triedAgo() > 0).count();
        if (earlierCount > 0) {
            text.append("Earlier builds have tried " + earlierCount + " of the cases that this build has not tried.\n");
        }
        remarks.forEach(remark -> text.append(remark + "\n"));
        if (rows.stream().anyMatch(row -> row.result() == Result.JUDGED_EARLY)) {
            text.append("Hint: with waits of 15 seconds or more, the test can judge more cases.\n");
        }
        rows.stream()
                .filter(row -> row.result() == Result.FOUND)
                .forEach(row -> text.append("Find: " + row.failure() + "\n"));
        rows.stream()
                .collect(Collectors.groupingBy(Row::moment, LinkedHashMap::new, Collectors.toList()))
                .forEach((moment, ofMoment) -> {
                    text.append(moment + "\n");
                    byResult(ofMoment)
                            .forEach((result, some) -> text.append("  " + result.words + ": " + faults(some) + "\n"));
                });
        return text.toString();
    }

    private static Map<Result, List<Row>> byResult(List<Row> some) {
        return some.stream().collect(Collectors.groupingBy(Row::result, TreeMap::new, Collectors.toList()));
    }

    /** {@return each fault with the numbers of its calls, as in {@code lose-answer [1, 3]}} */
    private static String faults(List<Row> some) {
        return some.stream()
                .collect(Collectors.groupingBy(
                        row -> Case.faults(row.aims()),
                        LinkedHashMap::new,
                        Collectors.mapping(row -> row.aims().get(0).call(), Collectors.toCollection(TreeSet::new))))
                .entrySet()
                .stream()
                .map(fault -> fault.getKey() + " " + fault.getValue())
                .collect(Collectors.joining(", "));
    }
}
