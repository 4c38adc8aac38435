package io.embeddedcluster.internal.engine.live;

import io.embeddedcluster.fault.SeenRequest;
import io.embeddedcluster.internal.edge.AnswerVerdict;
import io.embeddedcluster.internal.edge.Edge;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.RequestRule;
import io.embeddedcluster.internal.edge.RequestSubject;
import io.embeddedcluster.internal.edge.RequestVerdict;
import io.embeddedcluster.internal.engine.Edges;
import io.embeddedcluster.internal.engine.Firing;
import io.embeddedcluster.internal.engine.InjectedFault;
import io.embeddedcluster.internal.engine.RequestFault;
import io.embeddedcluster.internal.host.live.TranslatedPort.Translator;
import io.embeddedcluster.internal.journal.FaultStep;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/** Disturbs and watches the requests that clients send to the nodes of a cluster. Threading: any thread but an event loop. */
final class NodeEdges implements Edges {

    private final LiveNodes live;

    NodeEdges(LiveNodes live) {
        this.live = live;
    }

    @Override
    public InjectedFault disturb(Set<String> nodes, String description, RequestFault fault) {
        return install(nodes, description, fault, Edge::install, (slot, request) -> {
            record(description, request);
            if (fault.killsNode()) {
                slot.killNext();
            }
        });
    }

    /** Installs the rule before all others, so that it also sees requests that other faults lose. */
    @Override
    public InjectedFault watch(
            Set<String> nodes,
            String description,
            Predicate<EdgeRequest> chosen,
            Firing firing,
            Consumer<SeenRequest> seen) {
        return install(
                nodes,
                description,
                new RequestFault(chosen, firing, RequestVerdict.PASS, AnswerVerdict.PASS, false),
                Edge::installFirst,
                (slot, request) -> seen.accept(seen(slot.name().value(), request)));
    }

    @Override
    public Runnable install(String description, Function<String, RequestRule> ruleOf) {
        return live.installInEach(slot ->
                slot.edge().installFirst(description, ruleOf.apply(slot.name().value())));
    }

    @Override
    public Runnable addListener(BiFunction<String, String, Optional<Translator>> listener) {
        List<Runnable> removals = live.slots().stream()
                .map(slot -> live.machine(slot.name())
                        .addListener(peer -> listener.apply(slot.name().value(), peer)))
                .toList();
        return () -> removals.forEach(Runnable::run);
    }

    private static SeenRequest seen(String node, EdgeRequest request) {
        return new SeenRequest(
                node,
                request.api(),
                request.peer(),
                request.clientId(),
                request.subjects().stream().map(RequestSubject::name).toList());
    }

    private InjectedFault install(
            Set<String> nodes,
            String description,
            RequestFault fault,
            Installation installation,
            BiConsumer<NodeSlot<?>, EdgeRequest> fired) {
        Trigger trigger = new Trigger(fault.firing(), live.faultRandom(description + fault.firing().stream()));
        List<Runnable> removals = new ArrayList<>();
        for (NodeSlot<?> slot : live.slots()) {
            if (nodes.contains(slot.name().value())) {
                FaultRule rule = new FaultRule(fault, trigger, request -> fired.accept(slot, request));
                removals.add(installation.install(slot.edge(), description, rule));
                if (fault.killsNode()) {
                    removals.add(slot::settle);
                }
            }
        }
        return trigger.fault(() -> removals.forEach(Runnable::run));
    }

    /** Installs a rule before or after the other rules of an edge. */
    private interface Installation {

        /** {@return a function that removes the rule} */
        Runnable install(Edge edge, String description, RequestRule rule);
    }

    private void record(String description, EdgeRequest request) {
        live.journal()
                .record(
                        "cluster",
                        new FaultStep.Firing(
                                description,
                                description + ": " + request.api() + " of " + request.peer()
                                        + (request.clientId().isEmpty() ? "" : " clientId=" + request.clientId())));
    }
}
