package io.embeddedcluster.rabbitmq;

import io.embeddedcluster.fault.CertificateFaults;
import io.embeddedcluster.fault.Clients;
import io.embeddedcluster.fault.ClockFaults;
import io.embeddedcluster.fault.ClusterFaults;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.DiskFaults;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.FaultSchedule;
import io.embeddedcluster.fault.FaultTarget;
import io.embeddedcluster.fault.LinkFaults;
import io.embeddedcluster.internal.fault.EngineHandle;
import io.embeddedcluster.internal.fault.FaultInjector;
import io.embeddedcluster.rabbitmq.internal.engine.RabbitEngine;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** Injects faults into a RabbitMQ cluster. Threading: any thread but an event loop. */
public final class RabbitFaults implements ClusterFaults {

    private final RabbitEngine engine;
    private final EngineHandle handle;
    private final FaultInjector general;

    RabbitFaults(RabbitEngine engine, EngineHandle handle) {
        this.engine = engine;
        this.handle = handle;
        this.general = handle.faults();
    }

    /**
     * Selects a node, to inject faults into its work.
     *
     * @throws IllegalArgumentException if the node is not a node of this cluster
     */
    public RabbitNodeFaults on(ClusterNode node) {
        FaultInjector.requireAmong(handle.nodes(), node);
        return new RabbitNodeFaults(engine, handle, node);
    }

    /** Plants a bug in all nodes. The fault fires each time the bug changes the work of a node. */
    public Fault plant(RabbitBug bug) {
        engine.requireOpen();
        return handle.activeFaults().add("planted bug " + bug, engine.plant(bug.promise()));
    }

    @Override
    public Fault outage() {
        return general.outage();
    }

    @Override
    public Fault split(Set<? extends FaultTarget> oneSide, Set<? extends FaultTarget> otherSide) {
        return general.split(oneSide, otherSide);
    }

    @Override
    public Fault isolate(FaultTarget node) {
        return general.isolate(node);
    }

    @Override
    public Fault lag(FaultTarget node, Duration latency) {
        return general.lag(node, latency);
    }

    @Override
    public LinkFaults link(FaultTarget from, FaultTarget to) {
        return general.link(from, to);
    }

    @Override
    public LinkFaults between(FaultTarget one, FaultTarget other) {
        return general.between(one, other);
    }

    @Override
    public Clients clients() {
        return general.clients();
    }

    @Override
    public DiskFaults disk(FaultTarget node) {
        return general.disk(node);
    }

    @Override
    public ClockFaults clock(FaultTarget node) {
        return general.clock(node);
    }

    @Override
    public CertificateFaults certificate(FaultTarget node) {
        return general.certificate(node);
    }

    @Override
    public FaultSchedule schedule(long seed) {
        return general.schedule(seed);
    }

    @Override
    public void heal() {
        general.heal();
    }

    @Override
    public List<Fault> active() {
        return general.active();
    }
}
