package io.embeddedcluster.internal.junit;

import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.world.RunningCluster;
import java.util.function.Predicate;

/**
 * An injected object, and the action that closes it before the cluster is closed.
 *
 * @param value the injected object
 * @param closing must end within seconds, whatever state the cluster is in
 */
public record InjectedResource(Object value, AutoCloseable closing) {

    /** {@return a part of the cluster itself, which needs no closing} */
    public static InjectedResource lasting(Object value) {
        return new InjectedResource(value, () -> {});
    }

    /**
     * Marks this client as a client of the test for explorations, until it is closed.
     *
     * @param hasSent says whether a request comes from this client; any thread
     */
    public InjectedResource asSenderOfTest(RunningCluster cluster, Predicate<EdgeRequest> hasSent) {
        Runnable forgetting = ClusterParts.of(cluster).addInjectedClient(hasSent);
        return new InjectedResource(value, () -> {
            forgetting.run();
            closing.close();
        });
    }
}
