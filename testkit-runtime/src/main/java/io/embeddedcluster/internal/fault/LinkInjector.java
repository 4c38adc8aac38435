package io.embeddedcluster.internal.fault;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.LinkFaults;
import io.embeddedcluster.fault.Toxic;
import io.embeddedcluster.internal.engine.Engine;
import io.embeddedcluster.internal.engine.InjectedFault;
import io.embeddedcluster.internal.engine.LinkName;
import io.embeddedcluster.internal.engine.NodeCapability;
import java.util.List;

/**
 * Injects faults into some links. Immutable. Threading: any thread but an event loop.
 *
 * @param share the share of the connections over these links that a fault disturbs, above 0 and up to 1
 */
public record LinkInjector(Engine engine, ActiveFaults active, List<LinkName> links, double share)
        implements LinkFaults {

    @Override
    public LinkFaults onSomeConnections(double probability) {
        if (!(probability > 0 && probability <= 1)) {
            throw new IllegalArgumentException("probability: " + probability + " (expected: above 0, at most 1)");
        }
        return new LinkInjector(engine, active, links, probability);
    }

    @Override
    public Fault add(Toxic toxic) {
        return add(toxic, describe(toxic + " on " + links));
    }

    /** Adds a toxic to the links, with its own description. */
    Fault add(Toxic toxic, String description) {
        active.require(NodeCapability.LINK_FAULTS, description);
        return added(description, engine.links().disturb(links, description, toxic, share));
    }

    @Override
    public int reset() {
        String description = describe("reset of connections over " + links);
        active.require(NodeCapability.LINK_FAULTS, description);
        int count = engine.links().reset(links, description, share);
        engine.record("reset", description + " connections=" + count);
        return count;
    }

    @Override
    public Fault silence() {
        return forget("silence of the open connections over ", false);
    }

    @Override
    public Fault resetSender() {
        if (links.stream().map(LinkName::reversed).anyMatch(links::contains)) {
            throw new IllegalArgumentException(
                    "both ends send over " + links + " (expected: one direction, whose sender gets the reset)");
        }
        return forget("reset of only the sender over ", true);
    }

    private Fault forget(String what, boolean resetsSender) {
        String description = describe(what + links);
        active.require(NodeCapability.LINK_FAULTS, description);
        return added(description, engine.links().forget(links, description, share, resetsSender));
    }

    /** The test decides neither when servers talk with each other, nor which connections chance spares. */
    private Fault added(String description, InjectedFault injected) {
        Fault fault = active.add(description, injected);
        boolean hasClients = links.stream()
                .anyMatch(
                        link -> link.from().equals(LinkName.CLIENT) || link.to().equals(LinkName.CLIENT));
        return hasClients && share == 1 ? fault : fault.mayNotFire();
    }

    private String describe(String fault) {
        return share < 1 ? fault + " for " + share + " of the connections" : fault;
    }
}
