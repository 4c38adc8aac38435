package io.embeddedcluster.internal.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * A table, key or znode at the end of a run.
 *
 * @param values empty if the page has no room for them
 */
record StoredPlace(String name, int count, List<String> values) {

    // Reference reports#the-page-of-a-run: On the page of a bug, the tab "Story" compares the failed run with a run
    // without faults. It shows the tables, keys and znodes that differ. If a message was lost or doubled, the tab also
    // lists when this message was sent, fetched and committed. For other bugs, it lists the operations on the key,
    // table or queue that the fault has hit.
    // Reference reports#size-limits-of-the-pages: [the tab "Story"](#the-page-of-a-run), which compares the data with a
    // run without faults | It shows at most three tables, keys or znodes, with 12 values of each. It selects only those
    // that the failure message names, or whose size differs between the two runs. A row with a random id always appears
    // as different.
    // Reference reports#size-limits-of-the-pages: the data of tables, keys and znodes | The page stores at most 3,000
    // values per run, and takes the smallest tables first.
    static final int MOST_VALUES_OF_A_RUN = 3_000;

    /** The smallest places get the room first. */
    static List<StoredPlace> of(Map<String, List<String>> byName) {
        List<Map.Entry<String, List<String>>> bySize = new ArrayList<>(byName.entrySet());
        bySize.sort(Map.Entry.comparingByValue(Comparator.comparingInt(List::size)));
        List<StoredPlace> places = new ArrayList<>();
        int valueCount = 0;
        for (Map.Entry<String, List<String>> place : bySize) {
            List<String> values = place.getValue();
            valueCount += values.size();
            places.add(new StoredPlace(
                    place.getKey(), values.size(), valueCount > MOST_VALUES_OF_A_RUN ? List.of() : cut(values)));
        }
        return places;
    }

    private static List<String> cut(List<String> values) {
        return values.stream()
                .map(value -> Picture.cut(value, OperationTable.MAX_DETAIL_CHARS))
                .toList();
    }
}
