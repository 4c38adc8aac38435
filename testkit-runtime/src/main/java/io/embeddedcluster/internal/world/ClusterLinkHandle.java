package io.embeddedcluster.internal.world;

import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.world.ClusterLink;
import io.embeddedcluster.world.RunningCluster;
import java.util.Properties;

/** A link between two clusters, as the test uses it. Threading: any thread but an event loop. */
record ClusterLinkHandle(RunningCluster cluster) implements ClusterLink, BothDirections {

    /** Refuses clusters between which no link can stand. */
    static void requireLinkable(JoinedWorld world, RunningCluster near, RunningCluster far) {
        if (near.equals(far)
                || !world.clusters().contains(near)
                || !world.clusters().contains(far)) {
            throw new IllegalArgumentException(
                    "a link from " + near + " to " + far + " (expected: two different clusters of this world)");
        }
        if (ClusterParts.of(far).addresses().hasTls()) {
            throw new UnsupportedOperationException(
                    "a link to a cluster with TLS (expected: no TLS, because the link changes the addresses that the nodes give to its clients)");
        }
    }

    @Override
    public Properties properties() {
        Properties properties = new Properties();
        properties.putAll(((ClusterLinkEngine) ClusterParts.of(cluster).engine()).properties());
        return properties;
    }

    @Override
    public String toString() {
        return node().name();
    }
}
