package io.embeddedcluster.internal.fault;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.history.History;
import io.embeddedcluster.internal.catalog.ClientAddresses;
import io.embeddedcluster.internal.catalog.ClientRecovery;
import io.embeddedcluster.internal.catalog.ExplorationLimits;
import io.embeddedcluster.internal.catalog.ServerData;
import io.embeddedcluster.internal.catalog.SystemFaults;
import io.embeddedcluster.internal.catalog.SystemTraffic;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.engine.Engine;
import io.embeddedcluster.internal.engine.live.LiveEngine;
import io.embeddedcluster.world.RunningCluster;
import java.lang.ref.WeakReference;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.function.Predicate;

/**
 * The inside of the public handle of a cluster. A public handle shows no internal type, so it registers its parts here.
 *
 * <p>Threading: any thread but an event loop.
 */
public record ClusterParts(RunningCluster cluster, FaultInjector faults) {

    /** Each handle keeps its own faults, which can refer to the handle. */
    private static final Map<RunningCluster, WeakReference<FaultInjector>> ALL =
            Collections.synchronizedMap(new WeakHashMap<>());

    /** Remembers the faults of a handle for as long as the handle keeps them. */
    public static void register(RunningCluster cluster, FaultInjector faults) {
        ALL.put(cluster, new WeakReference<>(faults));
    }

    /**
     * Returns the parts of a cluster.
     *
     * @throws IllegalArgumentException if the testkit has not made this handle
     */
    public static ClusterParts of(RunningCluster cluster) {
        FaultInjector faults = cluster instanceof EngineHandle handle
                ? handle.faults()
                : Optional.ofNullable(ALL.get(cluster)).map(WeakReference::get).orElse(null);
        if (faults == null) {
            throw new IllegalArgumentException(
                    cluster.getClass() + " (expected: a cluster that the testkit has started)");
        }
        return new ClusterParts(cluster, faults);
    }

    /** As {@link UnfiredFaults#takeUnlessTestRuns}, for each of these clusters or links. */
    public static List<String> takeUnfired(List<? extends RunningCluster> members) {
        return members.stream()
                .flatMap(member -> of(member).active().unfired().takeUnlessTestRuns().stream())
                .toList();
    }

    /** {@return all nodes, running or not} */
    public List<ClusterNode> nodes() {
        return cluster.nodes();
    }

    /** {@return what runs the nodes} */
    public Engine engine() {
        return target().engine;
    }

    /** Throws the defects of the testkit in this cluster that no earlier call has thrown. */
    public void requireNoNewDefect() {
        if (engine() instanceof LiveEngine live) {
            live.requireNoNewDefect();
        }
    }

    /** {@return the faults that are in force} */
    public ActiveFaults active() {
        return faults.active;
    }

    /** {@return the cluster as a schedule sees it} */
    public ChaosTarget target() {
        return faults.target();
    }

    /**
     * Notes a client that the testkit has injected into a test.
     *
     * @param hasSent says whether a request comes from this client
     * @return a function that forgets the client
     */
    public Runnable addInjectedClient(Predicate<EdgeRequest> hasSent) {
        faults.injectedClients.add(hasSent);
        return () -> faults.injectedClients.remove(hasSent);
    }

    /** {@return whether a request comes from a client that the testkit has injected into a test} */
    public boolean isOfInjectedClient(EdgeRequest request) {
        return faults.injectedClients.stream().anyMatch(client -> client.test(request));
    }

    /** {@return the history, if the nodes can record it} */
    public Optional<History> history() {
        return engine().hasHistory() ? Optional.of(engine().history()) : Optional.empty();
    }

    /** {@return the history, if the nodes record it} */
    public Optional<History> recordedHistory() {
        return history().filter(History::isRecording);
    }

    /** {@return the name of the first node, which stands for the cluster} */
    public String name() {
        return nodes().stream().findFirst().map(ClusterNode::name).orElse("");
    }

    /** {@return the meaning of the requests} */
    public SystemTraffic traffic() {
        return faults.adapter().traffic();
    }

    /** {@return how a client reaches the nodes} */
    public ClientAddresses addresses() {
        return faults.adapter();
    }

    /** {@return the faults that only this system has} */
    public SystemFaults systemFaults() {
        return faults.adapter();
    }

    /** {@return whether the clients are back} */
    public ClientRecovery recovery() {
        return faults.adapter();
    }

    /** {@return the data of the servers} */
    public ServerData data() {
        return faults.adapter();
    }

    /** {@return the limits of repeated runs} */
    public ExplorationLimits limits() {
        return faults.adapter();
    }
}
