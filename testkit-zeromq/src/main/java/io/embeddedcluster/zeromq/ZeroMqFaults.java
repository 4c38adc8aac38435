package io.embeddedcluster.zeromq;

import io.embeddedcluster.fault.ClusterFaults;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.LinkFaults;
import io.embeddedcluster.internal.fault.ActiveFaults;
import io.embeddedcluster.internal.fault.EngineHandle;
import io.embeddedcluster.internal.fault.ForwardingClusterFaults;
import io.embeddedcluster.zeromq.internal.message.MessageRules;

/** Injects faults into a link between ZeroMQ sockets. Threading: any thread but an event loop. */
public final class ZeroMqFaults extends ForwardingClusterFaults implements ClusterFaults {
    private final ClusterNode node;
    private final MessageRules rules;
    private final ActiveFaults active;

    ZeroMqFaults(EngineHandle handle, MessageRules rules) {
        super(handle.faults());
        this.node = handle.nodes().get(0);
        this.rules = rules;
        this.active = handle.activeFaults();
    }

    /** {@return the faults of whole messages, in both directions} */
    public ZeroMqMessageFaults message() {
        return new ZeroMqMessageFaults(rules, active.beginChain("the messages of " + node.name(), "drop()"));
    }

    /** {@return the faults of the connections and their bytes, in both directions} */
    public LinkFaults connections() {
        return between(clients(), node);
    }

    /** {@return the faults of the bytes that travel to the socket that binds} */
    public LinkFaults toBinder() {
        return clients().to(node);
    }

    /** {@return the faults of the bytes that come from the socket that binds} */
    public LinkFaults fromBinder() {
        return clients().from(node);
    }

    /** Refuses new connections. Open connections go on. */
    public Fault refuse() {
        return clients().refusedBy(node);
    }
}
