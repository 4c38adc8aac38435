package io.embeddedcluster.parity.fuzz;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The differences so far. For each kind of difference, keeps its number and the exchange with the shortest request. */
final class Findings {

    private final Map<String, List<Exchange>> kinds = new TreeMap<>();
    private final List<String> ends = new ArrayList<>();
    private int exchanges;

    /** Adds the differences of an exchange. */
    void add(Exchange exchange) {
        exchanges++;
        exchange.differences().stream()
                .findFirst()
                .ifPresent(first -> kinds.computeIfAbsent(kind(exchange, first), _ -> new ArrayList<>())
                        .add(exchange));
    }

    /** Adds the reason why a story could not continue. */
    void add(AssertionError end) {
        ends.add(end.getMessage());
    }

    /** {@return the number of compared requests} */
    int exchanges() {
        return exchanges;
    }

    /** Throws an error that describes all differences, if there are any. */
    void areNone() {
        if (!kinds.isEmpty() || !ends.isEmpty()) {
            throw new AssertionError(this);
        }
    }

    /** All long values count as the same kind. */
    private static String kind(Exchange exchange, Difference difference) {
        return "%s %s: ours %s, real %s"
                .formatted(exchange.key(), difference.field(), brief(difference.ours()), brief(difference.real()));
    }

    private static String brief(Object value) {
        String text = String.valueOf(value);
        return text.length() > 12 ? "…" : text;
    }

    private static Exchange smallest(List<Exchange> exchanges) {
        return exchanges.stream()
                .min((one, other) -> Integer.compare(
                        one.request().toString().length(),
                        other.request().toString().length()))
                .orElseThrow();
    }

    @Override
    public String toString() {
        String differences = kinds.entrySet().stream()
                .map(kind -> "%s x %s%n%s".formatted(kind.getValue().size(), kind.getKey(), smallest(kind.getValue())))
                .collect(Collectors.joining("\n\n"));
        return "%s kinds of difference in %s requests%n%n%s%n%s"
                .formatted(kinds.size(), exchanges, differences, String.join("\n", ends));
    }
}
