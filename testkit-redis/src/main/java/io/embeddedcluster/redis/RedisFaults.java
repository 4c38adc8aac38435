package io.embeddedcluster.redis;

import io.embeddedcluster.fault.CertificateFaults;
import io.embeddedcluster.fault.Clients;
import io.embeddedcluster.fault.ClockFaults;
import io.embeddedcluster.fault.ClusterFaults;
import io.embeddedcluster.fault.DiskFaults;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.FaultSchedule;
import io.embeddedcluster.fault.FaultTarget;
import io.embeddedcluster.fault.LinkFaults;
import io.embeddedcluster.internal.fault.EngineHandle;
import io.embeddedcluster.internal.fault.FaultInjector;
import io.embeddedcluster.redis.internal.engine.ServersEngine;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** Injects faults into Redis servers. Threading: any thread but an event loop. */
public final class RedisFaults implements ClusterFaults {

    private final ServersEngine engine;
    private final EngineHandle handle;
    private final FaultInjector general;

    RedisFaults(ServersEngine engine, EngineHandle handle) {
        this.engine = engine;
        this.handle = handle;
        this.general = handle.faults();
    }

    /**
     * Selects a server, to inject faults into its work.
     *
     * @throws IllegalArgumentException if the node is not one of these servers
     */
    public RedisNodeFaults on(FaultTarget node) {
        return new RedisNodeFaults(engine, handle, general.nodeName(node));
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
