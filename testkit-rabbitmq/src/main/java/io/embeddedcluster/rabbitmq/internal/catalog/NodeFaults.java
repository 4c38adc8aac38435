package io.embeddedcluster.rabbitmq.internal.catalog;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.catalog.SystemAdapter;
import io.embeddedcluster.internal.fault.ActiveFaults;
import io.embeddedcluster.internal.fault.FaultInjector;
import io.embeddedcluster.rabbitmq.internal.engine.RabbitEngine;
import java.util.List;
import java.util.function.Supplier;

/** Injects faults into RabbitMQ nodes, and adds the faults of RabbitMQ to schedules and explorations. Threading: any thread but an event loop. */
public final class NodeFaults extends FaultInjector {

    /** The error with which a fault refuses a message. */
    public static final String NACK = "a nack";

    private final Operator operator;

    /** Makes the faults of running nodes. */
    public NodeFaults(RabbitEngine engine, ActiveFaults active, Supplier<List<ClusterNode>> nodes) {
        super(engine, active, nodes);
        this.operator = new Operator(engine, active, nodes);
    }

    @Override
    protected SystemAdapter adapter() {
        return new RabbitAdapter(operator);
    }
}
