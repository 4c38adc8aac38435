package io.embeddedcluster.internal.report;

import io.embeddedcluster.history.Operation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Operations in a form that a browser reads quickly: each name appears once, and the numbers are small.
 *
 * @param numbers seven for each operation: the indexes of the names of its client, node, function, subject and outcome; the microseconds
 *     since the operation before it began; and the microseconds that it took
 * @param details one for each operation
 */
record OperationTable(List<String> names, List<Long> numbers, List<String> details) {

    /** The application decides how long the value of an effect is, and a page has many operations. */
    static final int MAX_DETAIL_CHARS = 300;

    // Reference reports#size-limits-of-the-pages: the rows (lanes) of the timeline | Only the 100 busiest clients have
    // a row of their own. Clients with the same id share a row. So do all connections without a client id that go to
    // one node, such as the connections of a pool.
    // Reference reports#size-limits-of-the-pages: the colors of the timeline | Only 14 kinds of client operations have
    // their own color. Further kinds are grey.
    static OperationTable of(List<Operation> operations) {
        Map<String, Long> indexes = new LinkedHashMap<>();
        List<Long> numbers = new ArrayList<>();
        List<String> details = new ArrayList<>();
        long previousMicros = 0;
        for (Operation each : operations) {
            for (String name : List.of(
                    each.client(),
                    each.node(),
                    each.function(),
                    each.subject(),
                    each.outcome().name())) {
                indexes.putIfAbsent(name, (long) indexes.size());
                numbers.add(indexes.get(name));
            }
            numbers.add(each.beginMicros() - previousMicros);
            numbers.add(each.endMicros() - each.beginMicros());
            details.add(Picture.cut(each.detail(), MAX_DETAIL_CHARS));
            previousMicros = each.beginMicros();
        }
        return new OperationTable(List.copyOf(indexes.keySet()), numbers, details);
    }
}
