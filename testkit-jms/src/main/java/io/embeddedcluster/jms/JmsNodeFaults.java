package io.embeddedcluster.jms;

import io.embeddedcluster.fault.CrashPoints;
import io.embeddedcluster.fault.Event;
import io.embeddedcluster.fault.MessageFaults;
import io.embeddedcluster.internal.fault.NodeInjector;
import java.util.Set;

/** Injects faults into the work of one broker. Immutable. Threading: any thread but an event loop. */
public final class JmsNodeFaults {

    private final NodeInjector general;

    JmsNodeFaults(NodeInjector general) {
        this.general = general;
    }

    /**
     * Selects one kind of request of the clients of this broker. A dropped request or response takes all later frames of its direction with it.
     *
     * <p>A client can need half a minute to notice that a fault has dropped a frame.
     */
    public JmsRequestFaults request(JmsRequest request) {
        return new JmsRequestFaults(general.requests(request.name(), Set.of(request.name())), request);
    }

    /**
     * Selects the deliveries that this broker sends to consumers. Their subject is their queue or topic. After a dropped delivery, the client gets nothing more on
     * this connection, as on a network that has failed.
     *
     * <p>A client can prefetch a message, so the fault can fire long before your code calls {@code receive()}.
     */
    public MessageFaults messages() {
        return general.messages();
    }

    /** Selects the moments at which this node writes an event into the journal. */
    public CrashPoints at(Event event) {
        return general.at(event);
    }
}
