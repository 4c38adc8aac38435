package io.embeddedcluster.internal.fault;

import io.embeddedcluster.fault.CertificateFaults;
import io.embeddedcluster.fault.Clients;
import io.embeddedcluster.fault.ClockFaults;
import io.embeddedcluster.fault.ClusterFaults;
import io.embeddedcluster.fault.DiskFaults;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.FaultSchedule;
import io.embeddedcluster.fault.FaultTarget;
import io.embeddedcluster.fault.LinkFaults;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** The faults that the clusters of all systems have. The faults of one system extend this class. */
public abstract class ForwardingClusterFaults implements ClusterFaults {

    private final ClusterFaults faults;

    /** Passes each call on to these faults. */
    protected ForwardingClusterFaults(ClusterFaults faults) {
        this.faults = faults;
    }

    @Override
    public Fault outage() {
        return faults.outage();
    }

    @Override
    public Fault split(Set<? extends FaultTarget> oneSide, Set<? extends FaultTarget> otherSide) {
        return faults.split(oneSide, otherSide);
    }

    @Override
    public Fault isolate(FaultTarget node) {
        return faults.isolate(node);
    }

    @Override
    public Fault lag(FaultTarget node, Duration latency) {
        return faults.lag(node, latency);
    }

    @Override
    public LinkFaults link(FaultTarget from, FaultTarget to) {
        return faults.link(from, to);
    }

    @Override
    public LinkFaults between(FaultTarget one, FaultTarget other) {
        return faults.between(one, other);
    }

    @Override
    public Clients clients() {
        return faults.clients();
    }

    @Override
    public DiskFaults disk(FaultTarget node) {
        return faults.disk(node);
    }

    @Override
    public ClockFaults clock(FaultTarget node) {
        return faults.clock(node);
    }

    @Override
    public CertificateFaults certificate(FaultTarget node) {
        return faults.certificate(node);
    }

    @Override
    public FaultSchedule schedule(long seed) {
        return faults.schedule(seed);
    }

    @Override
    public void heal() {
        faults.heal();
    }

    @Override
    public List<Fault> active() {
        return faults.active();
    }
}
