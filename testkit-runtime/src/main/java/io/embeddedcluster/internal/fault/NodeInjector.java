package io.embeddedcluster.internal.fault;

import io.embeddedcluster.fault.CrashPoints;
import io.embeddedcluster.fault.Event;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.MessageFaults;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.engine.Engine;
import io.embeddedcluster.internal.engine.Firing;
import io.embeddedcluster.internal.engine.NodeCapability;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;

/** Injects faults into the work of some nodes. Immutable. Threading: any thread but an event loop. */
public class NodeInjector {

    private static final double MAX_SLOWNESS = 1_000;

    private final Engine engine;
    private final ActiveFaults active;
    private final Set<String> nodes;

    /**
     * Makes the injector for some nodes.
     *
     * @param nodes the names of the nodes
     */
    public NodeInjector(Engine engine, ActiveFaults active, Set<String> nodes) {
        this.engine = engine;
        this.active = active;
        this.nodes = Collections.unmodifiableSet(new TreeSet<>(nodes)); // a seed needs the same order in each run
    }

    /** {@return the names of the nodes} */
    public final Set<String> nodes() {
        return nodes;
    }

    /**
     * Returns the requests to these nodes that have one of these names.
     *
     * @param request what the user calls the requests
     */
    public final RequestChoice requests(String request, Set<String> apis) {
        return choice(request, apis, "loseAnswer()");
    }

    private RequestChoice choice(String request, Set<String> apis, String lastCall) {
        return RequestChoice.of(engine, active.beginChain(request + " at " + nodes, lastCall), nodes, request, apis);
    }

    /** {@return the messages that these nodes send without a request} */
    public final MessageFaults messages() {
        return new MessageInjector(choice("messages", Set.of(EdgeRequest.MESSAGE), "loseMessage()"));
    }

    /** Selects the moments at which one of these nodes writes this event into the journal. */
    public final CrashPoints at(Event event) {
        return new CrashInjector(
                engine, active.beginChain(event + " at " + nodes, "crash()"), nodes, event, Firing.ALWAYS);
    }

    /** Makes the nodes slower by this factor. */
    public final Fault slowDown(double factor) {
        if (!(factor > 1 && factor <= MAX_SLOWNESS)) {
            throw new IllegalArgumentException(
                    "factor: " + factor + " (expected: above 1, at most " + MAX_SLOWNESS + ")");
        }
        String description = nodes + " " + factor + " times as slow";
        active.require(NodeCapability.SLOW_DOWN, description);
        return active.add(description, engine.processes().slowDown(nodes, factor))
                .mayNotFire(); // the nodes may have no work
    }
}
