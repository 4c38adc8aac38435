package io.embeddedcluster.rabbitmq;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.CrashPoints;
import io.embeddedcluster.fault.Event;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.MessageFaults;
import io.embeddedcluster.internal.fault.EngineHandle;
import io.embeddedcluster.internal.fault.NodeInjector;
import io.embeddedcluster.rabbitmq.internal.cluster.Alarm;
import io.embeddedcluster.rabbitmq.internal.engine.RabbitEngine;
import java.util.Set;

/** Injects faults into the work of one node. Immutable. Threading: any thread but an event loop. */
public final class RabbitNodeFaults {

    private final RabbitEngine engine;
    private final EngineHandle handle;
    private final NodeInjector general;
    private final ClusterNode node;

    RabbitNodeFaults(RabbitEngine engine, EngineHandle handle, ClusterNode node) {
        this.engine = engine;
        this.handle = handle;
        this.general = handle.on(node.name());
        this.node = node;
    }

    /** Selects one kind of request of the clients of this node. */
    public RabbitRequestFaults request(RabbitRequest request) {
        return new RabbitRequestFaults(general.requests(request.name(), Set.of(request.name())), request);
    }

    /** Selects the deliveries that this node sends to consumers. Their subject is their queue. */
    public MessageFaults messages() {
        return general.messages();
    }

    /** Raises the memory alarm of this node. All nodes then block each connection at its next message. */
    public Fault memoryAlarm() {
        return raise(Alarm.MEMORY);
    }

    /** Raises the disk alarm of this node. All nodes then block each connection at its next message. */
    public Fault diskAlarm() {
        return raise(Alarm.DISK);
    }

    private Fault raise(Alarm alarm) {
        engine.requireOpen();
        return handle.activeFaults().add(alarm.word() + " alarm of " + node.name(), engine.raise(node.id(), alarm));
    }

    /** Selects the moments at which this node writes an event into the journal, such as {@code Event.ofKind("queue-leader-elected")}. */
    public CrashPoints at(Event event) {
        return general.at(event);
    }

    /**
     * Slows the node down, as if other programs used its processor.
     *
     * @param factor how many times as long all its work takes; above 1, at most 1,000
     */
    public Fault slowDown(double factor) {
        return general.slowDown(factor);
    }
}
