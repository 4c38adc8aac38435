package io.embeddedcluster.internal.caller;

import io.embeddedcluster.internal.catalog.ClientCalls.Kind;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.RelayedPorts;
import io.embeddedcluster.internal.source.Caller;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Keeps the callers of the calls of one run, until their requests reach a server. Threading: any thread. */
final class CallNotes {

    /** Some calls never arrive, so the oldest notes go. */
    private static final int MOST_NOTES = 2_000;

    /** The open calls with the same names. Two threads can overtake each other, so the calls of the test stay open longest. */
    private static final class Note {
        private final Kind kind;
        private int ofTestCount;
        private int ofOthersCount;
        private Caller ofTest = Caller.TEST;
        private Caller last = Caller.UNKNOWN;

        Note(Kind kind) {
            this.kind = kind;
        }

        void open(Caller caller) {
            last = caller;
            if (caller.mayBeTest()) {
                ofTest = caller;
                ofTestCount++;
            } else {
                ofOthersCount++;
            }
        }

        void close() {
            if (ofOthersCount > 0) {
                ofOthersCount--;
            } else if (ofTestCount > 0) {
                ofTestCount--;
            }
        }

        Caller take() {
            Caller caller = ofTestCount > 0 ? ofTest : last;
            if (kind == Kind.SINGLE) {
                close();
            }
            return caller;
        }
    }

    private final Map<Set<String>, Note> byNames = new LinkedHashMap<>();
    private final Map<String, Caller> byPort = new HashMap<>();

    /** @param names of the request and of its subjects or its client */
    synchronized void open(Set<String> names, Kind kind, Caller caller) {
        byNames.computeIfAbsent(names, first -> new Note(kind)).open(caller);
        if (byNames.size() > MOST_NOTES) {
            byNames.remove(byNames.keySet().iterator().next());
        }
    }

    /** A result does not name its client. */
    synchronized void close(Set<String> names) {
        byNames.entrySet().stream()
                .filter(note -> note.getKey().containsAll(names))
                .map(Map.Entry::getValue)
                .max(Comparator.comparingInt((Note note) -> note.ofOthersCount)
                        .thenComparingInt(note -> note.ofTestCount))
                .ifPresent(Note::close);
    }

    /** A thread writes to the blocking socket with this local port. */
    synchronized void write(String port, Caller caller) {
        byPort.put(port, caller);
    }

    /** {@return the caller of a request; empty if no note fits} Ask once for each request. A batch with a call of the test is the test's. */
    synchronized Optional<Caller> take(EdgeRequest request) {
        Set<String> names = namesOf(request);
        List<Set<String>> fitting =
                byNames.keySet().stream().filter(names::containsAll).toList();
        int mostNames = fitting.stream().mapToInt(Set::size).max().orElse(0);
        Optional<Caller> ofSocket = Optional.ofNullable(byPort.get(portOf(request)))
                .filter(any -> !request.api().equals(EdgeRequest.MESSAGE));
        // The name of the request alone says less than the socket.
        return mostNames <= 1 && ofSocket.isPresent()
                ? ofSocket
                : fitting.stream()
                        .filter(each -> each.size() == mostNames)
                        .map(byNames::get)
                        .map(Note::take)
                        .min(Comparator.naturalOrder());
    }

    /** {@return whether the test has made a call with such a name whose request has not arrived, or whose batch has no result} */
    synchronized boolean hasOpenCallOfTest(Predicate<String> isName) {
        return byNames.entrySet().stream()
                .anyMatch(note -> note.getValue().ofTestCount > 0
                        && note.getKey().stream().anyMatch(isName));
    }

    static Set<String> namesOf(EdgeRequest request) {
        Set<String> names = new HashSet<>(List.of(request.api(), request.clientId()));
        request.subjects().forEach(subject -> names.add(subject.name()));
        return names;
    }

    static String portOf(EdgeRequest request) {
        return RelayedPorts.originOf(request.peer().substring(request.peer().lastIndexOf(':') + 1));
    }
}
