package io.embeddedcluster.rocketmq;

import io.embeddedcluster.fault.CrashPoints;
import io.embeddedcluster.fault.Event;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.MessageFaults;
import io.embeddedcluster.internal.fault.NodeInjector;
import io.embeddedcluster.internal.fault.RequestInjector;
import java.util.Set;

/** Injects faults into the work of one name server or broker. Immutable. Threading: any thread but an event loop. */
public final class RocketMqNodeFaults {

    private final NodeInjector general;
    private final boolean isNameServer;

    RocketMqNodeFaults(NodeInjector general, boolean isNameServer) {
        this.general = general;
        this.isNameServer = isNameServer;
    }

    /**
     * Selects one kind of request. A dropped or delayed request does not hold up the other requests of its connection.
     *
     * <p>A one-way request has no response that could be lost. {@code loseAnswer()} still breaks the connection after the broker
     * has handled the request.
     *
     * @throws IllegalArgumentException if this kind of node never gets the request
     */
    public RocketMqRequestFaults request(RocketMqRequest request) {
        requireKind(request.name(), request == RocketMqRequest.ROUTE);
        return new RocketMqRequestFaults(
                new RequestInjector.Plain(general.requests(request.name(), Set.of(request.name()))), request);
    }

    /**
     * Selects the questions that this broker asks producers about open transactions.
     *
     * @throws IllegalArgumentException if the node is a name server
     */
    public MessageFaults transactionChecks() {
        requireKind("a check of a transaction", false);
        return general.messages();
    }

    private void requireKind(String what, boolean needsNameServer) {
        if (isNameServer != needsNameServer) {
            throw new IllegalArgumentException(what + " at " + general.nodes() + " (expected: "
                    + (needsNameServer ? "a name server)" : "a broker)"));
        }
    }

    /** Selects the moments at which this node writes an event into the journal, such as {@code Event.ofKind("became-master")}. */
    public CrashPoints at(Event event) {
        return general.at(event);
    }

    /** Makes all work of the node take this many times as long: above 1, at most 1,000. */
    public Fault slowDown(double factor) {
        return general.slowDown(factor);
    }
}
