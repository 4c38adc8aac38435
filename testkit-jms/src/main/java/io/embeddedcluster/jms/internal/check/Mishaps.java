package io.embeddedcluster.jms.internal.check;

import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.history.Finding;
import io.embeddedcluster.jms.internal.bridge.QueueName;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The findings about messages: the first few of each kind, and the number of all. Threading: under the lock of the ledger. */
final class Mishaps {

    /** What can happen to a message. */
    enum Kind {
        LOST("lost-message", "lost"),
        DUPLICATE("duplicate-message", "stored twice"),
        REDELIVERED("redelivered-message", "delivered again"),
        REORDERED("reordered-message", "out of order");

        private final String finding;
        private final String words;

        Kind(String finding, String words) {
            this.finding = finding;
            this.words = words;
        }
    }

    private record Group(Kind kind, Finding.Status status) {}

    private final Map<Group, List<Finding>> first = new LinkedHashMap<>();
    private final Map<Kind, Long> counts = new EnumMap<>(Kind.class);

    /** @param story continues the sentence that begins with the message */
    void add(Kind kind, boolean isBroken, QueueName queue, Copy copy, Copy.Step last, String story) {
        Finding.Status status = isBroken ? Finding.Status.BROKEN : Finding.Status.ALLOWED;
        List<Finding> same = first.computeIfAbsent(new Group(kind, status), group -> new ArrayList<>());
        counts.merge(kind, 1L, Long::sum);
        if (same.size() < CheckResult.MAX_ANOMALIES) {
            same.add(new Finding(
                    kind.finding,
                    status,
                    copy + " " + story,
                    queue.destination(),
                    last.client(),
                    copy.sent.micros(),
                    last.micros(),
                    List.of()));
        }
    }

    List<Finding> findings() {
        return first.values().stream().flatMap(List::stream).toList();
    }

    /** {@return the numbers, and the first story of each kind} */
    String summary() {
        return Stream.of(Kind.values())
                        .map(kind -> counts.getOrDefault(kind, 0L) + " " + kind.words)
                        .collect(Collectors.joining(", "))
                + first.values().stream()
                        .map(same -> "; " + same.get(0).story())
                        .collect(Collectors.joining());
    }

    void clear() {
        first.clear();
        counts.clear();
    }
}
