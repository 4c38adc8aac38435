package io.embeddedcluster.internal.world;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.LinkFaults;
import io.embeddedcluster.internal.catalog.SystemAdapter;
import io.embeddedcluster.internal.catalog.SystemTraffic;
import io.embeddedcluster.internal.engine.Engine;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.fault.EngineHandle;
import io.embeddedcluster.internal.fault.FaultInjector;
import io.embeddedcluster.world.RunningCluster;
import io.embeddedcluster.world.ServiceLink;

/** A link to a service, as the test uses it. Threading: any thread but an event loop. */
record LinkHandle(RunningCluster cluster) implements ServiceLink, BothDirections {

    /** {@return the cluster of one node that stands for a link} */
    static EngineHandle clusterOf(String name, Engine engine) {
        return new EngineHandle(engine, (active, nodes) -> new FaultInjector(engine, active, nodes) {
            @Override
            protected SystemAdapter adapter() {
                return new SystemAdapter("link." + name, nodes, new SystemTraffic());
            }
        });
    }

    @Override
    public String name() {
        return node().name();
    }

    @Override
    public String address() {
        engine().catchUp();
        return node().address();
    }

    @Override
    public void refuseWhileServiceIsDown() {
        engine().refuseWhileServiceIsDown();
    }

    private LinkEngine engine() {
        return (LinkEngine) ClusterParts.of(cluster).engine();
    }

    @Override
    public LinkFaults requests() {
        return cluster.faults().clients().to(node());
    }

    @Override
    public LinkFaults responses() {
        return cluster.faults().clients().from(node());
    }

    @Override
    public Fault refuse() {
        return cluster.faults().clients().refusedBy(node());
    }

    @Override
    public Fault outage() {
        return cluster.faults().outage();
    }

    @Override
    public String toString() {
        return node().name() + " at " + node().address();
    }
}
