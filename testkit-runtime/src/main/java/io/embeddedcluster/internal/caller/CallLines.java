package io.embeddedcluster.internal.caller;

import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.source.CallLine;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Knows the line of the application behind a request, for the report of a find. Threading: any thread. */
final class CallLines {

    private static final int MOST_KINDS = 2_000;

    /** Empty if several lines make calls with these names. */
    private final Map<Set<String>, Optional<String>> byNames = new HashMap<>();

    private final Map<String, Optional<String>> byPort = new HashMap<>();
    private Optional<String> first = Optional.empty();
    private Optional<String> last = Optional.empty();

    /** @param line empty if no line of the application makes this call */
    synchronized void open(Set<String> names, Optional<String> line) {
        if (byNames.size() < MOST_KINDS || byNames.containsKey(names)) {
            byNames.merge(names, line, (known, now) -> known.equals(now) ? known : Optional.empty());
        }
        note(line);
    }

    synchronized void write(String port, Optional<String> line) {
        byPort.put(port, line);
        note(line);
    }

    private void note(Optional<String> line) {
        first = first.or(() -> line);
        last = line.or(() -> last);
    }

    /** {@return the line for a fault that has come before all calls} */
    synchronized Optional<CallLine> first() {
        return first.map(line -> new CallLine(line, CallLine.Relation.AFTER_FAULT));
    }

    /** {@return the line that has made a request, or else the line of the last call} */
    synchronized Optional<CallLine> of(EdgeRequest request) {
        Set<String> names = CallNotes.namesOf(request);
        List<Optional<String>> fitting = byNames.entrySet().stream()
                .filter(each -> names.containsAll(each.getKey()))
                .map(Map.Entry::getValue)
                .distinct()
                .toList();
        // A client with named calls can write the calls of several threads to one socket.
        Optional<String> own = fitting.isEmpty()
                ? byPort.getOrDefault(CallNotes.portOf(request), Optional.empty())
                : fitting.get(0).filter(any -> fitting.size() == 1);
        return own.filter(any -> !request.api().equals(EdgeRequest.MESSAGE))
                .map(CallLines::hasMade)
                .or(() -> last.map(line -> new CallLine(line, CallLine.Relation.BEFORE_FAULT)));
    }

    static CallLine hasMade(String line) {
        return new CallLine(line, CallLine.Relation.AT_FAULT);
    }
}
