package io.embeddedcluster.internal.bridge;

import io.embeddedcluster.world.RunningCluster;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** The clusters, ports and settings of the containers that outlast a test. */
public final class LastingParts {
    private final Map<RunningCluster, Supplier<Runnable>> renewals = new ConcurrentHashMap<>();
    private final Set<Supplier<Runnable>> fixedPorts = ConcurrentHashMap.newKeySet();
    private final Map<RunningCluster, AddedDurability> durabilities = Collections.synchronizedMap(new WeakHashMap<>());
    private volatile Supplier<Map<String, String>> propertiesOfWorkers = Map::of;

    LastingParts() {}

    // Reference exploration#the-setup-of-an-explored-test: a static container that [`testkit-drop-in`](../drop-in.md)
    // replaces | new, empty servers at the same ports. If your test fails on empty servers, the testkit instead lets
    // all runs share the same servers with their data
    /**
     * Lets later runs replace a lasting cluster, until the cluster is forgotten.
     *
     * @param renewal starts a new cluster behind the same addresses, and returns a function that brings the lasting cluster back
     * @return a function that forgets the cluster
     */
    public Runnable allowRenewal(RunningCluster cluster, Supplier<Runnable> renewal) {
        renewals.put(cluster, renewal);
        return () -> renewals.remove(cluster);
    }

    /** {@return the function from {@link #allowRenewal}} */
    public Optional<Supplier<Runnable>> renewalOf(RunningCluster cluster) {
        return Optional.ofNullable(renewals.get(cluster));
    }

    /** Notes that a cluster is more durable than the test has asked for. */
    public void noteDurability(RunningCluster cluster, AddedDurability added) {
        durabilities.put(cluster, added);
    }

    /** {@return the value from {@link #noteDurability}} */
    public Optional<AddedDurability> durabilityOf(RunningCluster cluster) {
        return Optional.ofNullable(durabilities.get(cluster));
    }

    // Reference exploration#the-setup-of-an-explored-test: a static container with a fixed port, which
    // `testkit-drop-in` replaces | servers at this fixed port. Two runs cannot share the port, so the runs follow one
    // another in a single JVM
    /**
     * Adds a fixed port. A worker starts the same containers, so this JVM lends it their ports.
     *
     * @param lending frees the port, and returns a function that takes it back
     * @return a function that forgets the port
     */
    public Runnable addFixedPort(Supplier<Runnable> lending) {
        fixedPorts.add(lending);
        return () -> fixedPorts.remove(lending);
    }

    /** Frees all fixed ports, and returns the functions that take them back. */
    public List<Runnable> lendFixedPorts() {
        return fixedPorts.stream().map(Supplier::get).toList();
    }

    /** Sets the source of the system properties in which the workers differ from this JVM. */
    public void giveWorkers(Supplier<Map<String, String>> properties) {
        propertiesOfWorkers = properties;
    }

    /** {@return the system properties in which the workers differ from this JVM} */
    public Map<String, String> propertiesOfWorkers() {
        return propertiesOfWorkers.get();
    }
}
