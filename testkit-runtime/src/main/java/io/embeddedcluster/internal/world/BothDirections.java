package io.embeddedcluster.internal.world;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.LinkFaults;
import io.embeddedcluster.fault.Toxic;
import io.embeddedcluster.world.RunningCluster;

/** The faults of both directions between the clients and the only node of a link. */
interface BothDirections extends LinkFaults {

    /** {@return the cluster of one node that stands for the link} */
    RunningCluster cluster();

    default ClusterNode node() {
        return cluster().nodes().get(0);
    }

    private LinkFaults both() {
        return cluster().faults().between(cluster().faults().clients(), node());
    }

    @Override
    default Fault add(Toxic toxic) {
        return both().add(toxic);
    }

    @Override
    default LinkFaults onSomeConnections(double probability) {
        return both().onSomeConnections(probability);
    }

    @Override
    default int reset() {
        return both().reset();
    }

    @Override
    default Fault silence() {
        return both().silence();
    }

    @Override
    default Fault resetSender() {
        return both().resetSender();
    }
}
