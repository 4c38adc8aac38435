package io.embeddedcluster.internal.explore.summary;

import io.embeddedcluster.internal.explore.judge.Result;
import io.embeddedcluster.internal.explore.summary.Summary.Row;
import io.embeddedcluster.internal.text.Shown;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Lists cases by their moments, and then by their results. */
final class CaseTable {

    private CaseTable() {}

    static String of(List<Row> rows) {
        List<String> lines = new ArrayList<>();
        rows.stream()
                .collect(Collectors.groupingBy(Row::moment, LinkedHashMap::new, Collectors.toList()))
                .forEach((moment, ofMoment) -> {
                    lines.add(moment);
                    byWords(ofMoment).forEach((words, some) -> lines.add("  " + words + ": " + faults(some)));
                });
        return lines.stream().map(line -> Shown.line(line) + "\n").collect(Collectors.joining());
    }

    /** {@return the cases by the words of their results, in the order of a summary} */
    static Map<String, List<Row>> byWords(List<Row> some) {
        return some.stream()
                .sorted(Comparator.comparingInt(row -> Result.all().indexOf(row.result())))
                .collect(Collectors.groupingBy(row -> row.result().words(), LinkedHashMap::new, Collectors.toList()));
    }

    /** {@return each fault with the numbers of its calls, as in {@code lose-answer [1, 3]}} */
    private static String faults(List<Row> some) {
        return some.stream()
                .collect(Collectors.groupingBy(
                        Row::faults,
                        LinkedHashMap::new,
                        Collectors.mapping(row -> row.aims().get(0).call(), Collectors.toCollection(TreeSet::new))))
                .entrySet()
                .stream()
                .map(fault -> fault.getKey() + " " + fault.getValue())
                .collect(Collectors.joining(", "));
    }
}
