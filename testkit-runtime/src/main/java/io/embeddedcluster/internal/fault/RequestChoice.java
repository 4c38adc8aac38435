package io.embeddedcluster.internal.fault;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.RequestLog;
import io.embeddedcluster.internal.edge.AnswerVerdict;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.RequestPart;
import io.embeddedcluster.internal.edge.RequestVerdict;
import io.embeddedcluster.internal.edge.Verdict;
import io.embeddedcluster.internal.engine.Engine;
import io.embeddedcluster.internal.engine.Firing;
import io.embeddedcluster.internal.engine.InjectedFault;
import io.embeddedcluster.internal.engine.NodeCapability;
import io.embeddedcluster.internal.engine.RequestFault;
import io.embeddedcluster.internal.journal.FaultStep;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** The requests that a fault disturbs. Immutable. */
public final class RequestChoice {

    private final Engine engine;
    private final ActiveFaults active;
    private final Set<String> nodes;
    private final String request;
    private final Predicate<String> apis;
    private final Map<String, Subject> about;
    private final Firing firing;

    /**
     * A subject that a request must be about, such as a topic.
     *
     * @param isIn whether a request is about this subject
     */
    private record Subject(String name, Predicate<EdgeRequest> isIn) {}

    private RequestChoice(
            Engine engine,
            ActiveFaults active,
            Set<String> nodes,
            String request,
            Predicate<String> apis,
            Map<String, Subject> about,
            Firing firing) {
        this.engine = engine;
        this.active = active;
        this.nodes = nodes;
        this.request = request;
        this.apis = apis;
        this.about = about;
        this.firing = firing;
    }

    /**
     * Returns the requests that have one of these names.
     *
     * @param nodes the names of the nodes that receive the requests
     * @param request what the user calls the requests, as in {@code PRODUCE}
     * @param apis the names that these requests have in the protocol
     */
    static RequestChoice of(Engine engine, ActiveFaults active, Set<String> nodes, String request, Set<String> apis) {
        return new RequestChoice(engine, active, nodes, request, apis::contains, Map.of(), Firing.ALWAYS);
    }

    /** {@return all requests of clients to a node} */
    static RequestChoice any(Engine engine, ActiveFaults active, String node) {
        return new RequestChoice(engine, active, Set.of(node), "any request", api -> true, Map.of(), Firing.ALWAYS);
    }

    /**
     * Narrows this choice to the requests that are about one subject. For each kind of subject, only the last call counts.
     *
     * @param kind the kind of subject, as in {@code topic}
     * @param isIn whether a request is about the subject
     * @throws IllegalArgumentException if the name is empty
     */
    public RequestChoice about(String kind, String name, Predicate<EdgeRequest> isIn) {
        if (name.isEmpty()) {
            throw new IllegalArgumentException(kind + ": empty (expected: a name)");
        }
        Map<String, Subject> more = new LinkedHashMap<>(about);
        more.put(kind, new Subject(name, isIn));
        return new RequestChoice(engine, active, nodes, request, apis, more, firing);
    }

    /** Notes that the chain of calls has got its last call, although the system refuses this call. */
    public void endChain() {
        active.endChain();
    }

    private boolean contains(EdgeRequest asked) {
        return apis.test(asked.api())
                && about.values().stream().allMatch(subject -> subject.isIn().test(asked));
    }

    RequestChoice firing(UnaryOperator<Firing> change) {
        Firing changed = change.apply(firing);
        active.demandLastCall();
        return new RequestChoice(engine, active, nodes, request, apis, about, changed);
    }

    Fault disturb(
            String what, RequestVerdict ofRequest, AnswerVerdict ofAnswer, boolean killsNode, Runnable whenEnded) {
        return disturb(what, new RequestFault(this::contains, firing, ofRequest, ofAnswer, killsNode), whenEnded);
    }

    /** The fault does not fire at a request that only mentions the part, as a fetch that ends the reading of a topic. */
    Fault refusePart(String what, RequestPart part, String error) {
        RequestVerdict refusal = new Verdict.RefusePart(part, error, RequestVerdict.PASS);
        return disturb(
                what,
                new RequestFault(
                        asked -> contains(asked) && asked.has(part), firing, refusal, AnswerVerdict.PASS, false),
                () -> {});
    }

    private Fault disturb(String what, RequestFault wanted, Runnable whenEnded) {
        String description = describe(what);
        if (wanted.killsNode()) {
            active.require(NodeCapability.KILL, description);
        }
        OtherRequests others = new OtherRequests();
        Predicate<EdgeRequest> chosen = asked -> {
            boolean isChosen = wanted.chosen().test(asked);
            if (!isChosen) {
                others.add(asked, apis.test(asked.api()), about.keySet());
            }
            return isChosen;
        };
        InjectedFault injected = engine.edges()
                .disturb(
                        nodes,
                        description,
                        new RequestFault(chosen, firing, wanted.ofRequest(), wanted.ofAnswer(), wanted.killsNode()));
        Fault fault = active.add(description, FaultStep.Effect.FIRINGS, injected);
        active.explain(fault, others::explain, whenEnded);
        return fault;
    }

    RequestLog record() {
        String description = describe("record");
        RecordedRequests recorded = new RecordedRequests();
        InjectedFault watch = engine.edges().watch(nodes, description, this::contains, firing, recorded::add);
        return recorded.during(UnfiredFaults.ignoring(() -> active.add(description, FaultStep.Effect.PLAN, watch)));
    }

    private String describe(String what) {
        StringBuilder description = new StringBuilder(what + " of " + request + " at " + nodes);
        about.forEach((kind, subject) ->
                description.append(' ').append(kind).append('=').append(subject.name()));
        String text = description.append(firing).toString();
        active.require(NodeCapability.REQUEST_FAULTS, text);
        return text;
    }
}
