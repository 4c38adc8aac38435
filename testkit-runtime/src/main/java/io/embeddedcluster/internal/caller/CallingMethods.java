package io.embeddedcluster.internal.caller;

import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.moment.Occurrence;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Keeps the methods of the application behind each call, until its request reaches a server. Threading: any thread. */
final class CallingMethods {

    /** Some calls never arrive, so the oldest calls go. */
    private static final int MOST_CALLS = 200;

    private record Call(Set<String> names, List<String> methods) {}

    private final Deque<Call> open = new ArrayDeque<>();
    private final Map<String, List<String>> byPort = new HashMap<>();
    private final Unanswered<List<String>> unanswered = new Unanswered<>();

    /** Notes a call that leads to one request with these names. */
    synchronized void open(Set<String> names, List<String> methods) {
        open.add(new Call(names, methods));
        if (open.size() > MOST_CALLS) {
            open.remove();
        }
    }

    /** A thread writes to the blocking socket with this local port. */
    synchronized void write(String port, List<String> methods) {
        byPort.put(port, methods);
    }

    /** {@return the methods behind a write} Ask once for each side of a request. */
    synchronized List<String> of(Occurrence write) {
        if (write.side() == FaultType.Side.AFTER) {
            return unanswered.take(write.request()).orElse(List.of());
        }
        List<String> methods =
                ofSocket(write).or(() -> takeOldestCall(write.request())).orElse(List.of());
        unanswered.put(write.request(), methods);
        return methods;
    }

    private Optional<List<String>> ofSocket(Occurrence write) {
        return Optional.ofNullable(byPort.get(CallNotes.portOf(write.request())))
                .filter(_ -> !write.member().traffic().sharesBlockingSockets());
    }

    private Optional<List<String>> takeOldestCall(EdgeRequest request) {
        Set<String> names = CallNotes.namesOf(request);
        Optional<Call> oldest =
                open.stream().filter(call -> names.containsAll(call.names())).findFirst();
        oldest.ifPresent(open::remove);
        return oldest.map(Call::methods);
    }
}
