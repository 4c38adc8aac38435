package io.embeddedcluster.internal.explore.plan.count;

import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.edge.RequestSubject;
import io.embeddedcluster.internal.explore.record.OwnCalls;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.moment.Occurrence;
import io.embeddedcluster.internal.source.Caller;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Knows in a run without faults which consumers only collect the output of the application for the test. Threading: one thread at a time. */
final class Readers {

    private static final int MOST_NAMES = 2_000;

    /** @param client its id; empty for all clients without an id */
    private record Reader(String client, String source, RequestRole role) {}

    private final Map<Reader, Set<Caller>> readers = new LinkedHashMap<>();
    private final Map<RequestSubject, ClusterParts> targets = new LinkedHashMap<>();
    private final Set<String> earlyTargets = new HashSet<>();
    private final Set<String> targetsOfTest = new HashSet<>();
    private final Set<String> writers = new HashSet<>();
    private boolean hasEffects;
    private boolean hasCallOfApplication;
    private @Nullable List<Reader> ofTest;

    void add(Occurrence call) {
        ofTest = null;
        hasEffects |= call.isEffect();
        hasCallOfApplication |= call.caller() != Caller.TEST && call.role() != RequestRole.CONFIRMS;
        if (readers.size() + targets.size() + writers.size() >= MOST_NAMES) {
            return;
        }
        if (call.role().isWrite()) {
            writers.add(call.request().clientId());
        }
        for (RequestSubject subject : call.subjects()) {
            if (call.isReceipt()) {
                readers.computeIfAbsent(
                                new Reader(call.request().clientId(), subject.name(), call.role()),
                                first -> EnumSet.noneOf(Caller.class))
                        .add(call.caller());
            } else if (call.role() == RequestRole.SENDS) {
                addTarget(call, subject);
            }
        }
    }

    private void addTarget(Occurrence send, RequestSubject target) {
        targets.putIfAbsent(target, send.member());
        if (readers.isEmpty()) {
            earlyTargets.add(target.name());
        }
        if (send.caller() == Caller.TEST) {
            targetsOfTest.add(target.name());
        }
    }

    /** {@return the topics and queues from which a client has received messages} */
    List<String> sources() {
        return readers.keySet().stream().map(Reader::source).distinct().toList();
    }

    /** If the test has all consumers and has effects, it does the work of the application itself. */
    private List<Reader> ofTest() {
        if (ofTest == null) {
            List<Reader> seeming =
                    readers.keySet().stream().filter(this::seemsOfTest).toList();
            ofTest = hasEffects && seeming.size() == readers.size() ? List.of() : seeming;
        }
        return ofTest;
    }

    /** A consumer of the test's own messages works for the application, even if the test has started it. */
    private boolean seemsOfTest(Reader reader) {
        Set<Caller> callers = readers.getOrDefault(reader, Set.of());
        return !callers.contains(Caller.APPLICATION)
                && !targetsOfTest.contains(reader.source())
                && (callers.contains(Caller.TEST)
                        || (callers.contains(Caller.MAYBE_TEST)
                                && !reader.client().isEmpty()
                                && readers.keySet().stream().map(Reader::client).allMatch(reader.client()::equals)));
    }

    /** {@return whether a client without a known caller gets only the output of another consumer} */
    private boolean readsOnlyOutput(String client) {
        List<String> ofInput = readers.keySet().stream()
                .filter(reader -> earlyTargets.contains(reader.source()))
                .map(Reader::client)
                .toList();
        return !ofInput.isEmpty()
                && !ofInput.contains(client)
                && readers.entrySet().stream()
                        .filter(reader -> reader.getKey().client().equals(client))
                        .allMatch(reader -> reader.getKey().role() == RequestRole.RECEIVES
                                && !reader.getValue().contains(Caller.APPLICATION));
    }

    /** {@return whether the client of a request is only a consumer of the test} */
    boolean haveClientOf(Occurrence call) {
        String client = call.request().clientId();
        List<Reader> own = readers.keySet().stream()
                .filter(reader -> reader.client().equals(client))
                .toList();
        return !client.isEmpty()
                && !own.isEmpty()
                && !writers.contains(client)
                && (ofTest().containsAll(own) || readsOnlyOutput(client));
    }

    /** {@return whether a consumer of the test gets or confirms messages with this request} */
    boolean have(Occurrence call) {
        return !call.role().isWrite()
                && call.instance().isEmpty()
                && ofTest().stream()
                        .anyMatch(
                                reader -> reader.client().equals(call.request().clientId())
                                        && call.subjects().stream()
                                                .map(RequestSubject::name)
                                                .anyMatch(reader.source()::equals));
    }

    OwnCalls ownCalls() {
        List<Reader> ofApplication = readers.keySet().stream()
                .filter(reader -> !ofTest().contains(reader))
                .toList();
        return new OwnCalls(
                targets.entrySet().stream()
                        .filter(target -> ofApplication.stream()
                                .anyMatch(reader ->
                                        target.getValue().traffic().mayLeadTo(target.getKey(), reader.source())))
                        .map(target -> Occurrence.general(target.getKey().name()))
                        .collect(Collectors.toSet()),
                hasCallOfApplication);
    }
}
