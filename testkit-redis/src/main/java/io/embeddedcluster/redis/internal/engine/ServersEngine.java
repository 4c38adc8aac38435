package io.embeddedcluster.redis.internal.engine;

import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.engine.InjectedFault;
import io.embeddedcluster.internal.engine.NodeControl;
import io.embeddedcluster.internal.engine.live.LiveEngine;
import io.embeddedcluster.internal.engine.live.LiveNodes;
import io.embeddedcluster.internal.engine.live.NodeSlot;
import io.embeddedcluster.internal.engine.live.SlotControl;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.host.live.TlsPolicy;
import io.embeddedcluster.internal.host.live.certificate.TrustStoreFile;
import io.embeddedcluster.redis.internal.check.LossStory;
import io.embeddedcluster.redis.internal.sentinel.SentinelSeat;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.world.TrustedCertificate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Predicate;

/** Runs Redis servers: our own, or real ones. Threading: any thread but an event loop. */
public abstract class ServersEngine extends LiveEngine {

    private final ServerPlan plan;
    private final Optional<TrustStoreFile> trustStore;
    private final List<NodeControl> nodes = new CopyOnWriteArrayList<>();

    /** Makes the engine of running servers. */
    protected ServersEngine(LiveNodes live, ServerPlan plan) {
        super(live);
        this.plan = plan;
        this.trustStore = plan.hasTls() ? Optional.of(TrustStoreFile.write(live.authority())) : Optional.empty();
    }

    /** {@return the name of a node; the sentinels follow the servers} */
    protected final NodeName nameOf(int index) {
        return NodeName.of(index < plan.serverCount() ? "redis" : SentinelSeat.KIND, numberOf(index));
    }

    private int numberOf(int index) {
        return index < plan.serverCount() ? index + 1 : index + 1 - plan.serverCount();
    }

    /** Adds the next node, before it starts. */
    protected final void register(NodeSlot<?> slot) {
        if (plan.hasTls()) {
            slot.useTls(0, TlsPolicy.REQUIRED);
        }
        nodes.add(new SlotControl(numberOf(nodes.size()), slot));
    }

    @Override
    public final List<NodeControl> nodes() {
        return List.copyOf(nodes);
    }

    /** {@return what the test has asked for} */
    public final ServerPlan plan() {
        return plan;
    }

    /** {@return whether the servers are a Redis Cluster} */
    public final boolean isCluster() {
        return plan.isCluster();
    }

    /** {@return the certificate that clients must trust; empty without TLS} */
    public final Optional<TrustedCertificate> trustedCertificate() {
        return trustStore.map(TrustStoreFile::certificate);
    }

    /** Returns the settings of clients, for the launcher and for the instances of an application. */
    public final Map<String, String> properties(Function<NodeControl, String> address) {
        List<String> addresses = nodes.stream().map(address).toList();
        Map<String, String> properties = new LinkedHashMap<>();
        properties.put("redis.nodes", String.join(",", addresses.subList(0, plan.serverCount())));
        if (plan.hasSentinels()) {
            properties.put(
                    "redis.sentinels", String.join(",", addresses.subList(plan.serverCount(), addresses.size())));
            properties.put("redis.sentinel.master", plan.sentinels().masterName());
        }
        trustStore.ifPresent(file ->
                properties.put("redis.tls.ca", file.certificate().pemPath().replace('\\', '/')));
        return properties;
    }

    /** Lets the masters evict some keys as far as their policy allows it, and returns the number of these keys. */
    public abstract long evict(Predicate<Bytes> keys);

    @Override
    protected void closeNodes() {
        try {
            super.closeNodes();
        } finally {
            trustStore.ifPresent(TrustStoreFile::close);
        }
    }

    /** {@return which server has which role} */
    public abstract Topology topology();

    /**
     * Makes a node repeat its present answers about the topology.
     *
     * @throws IllegalStateException if the servers are no cluster, or if the node is down or paused
     */
    public abstract InjectedFault freezeTopology(String node);

    /**
     * Returns all acknowledged writes that the present data does not contain.
     *
     * @throws EngineException if no running master has the slot of a write
     */
    public abstract List<LossStory> lostWrites();

    @Override
    public final List<String> leaders() {
        return topology().masters();
    }

    @Override
    public final boolean hasRecovered() {
        return topology().hasRecovered();
    }

    /** Lets the short-lived keys expire that the clients with these addresses have changed last, and returns their number. Real servers keep the keys. */
    public int endLeases(Predicate<String> addresses) {
        return 0;
    }

    /** {@return as {@link io.embeddedcluster.internal.catalog.SystemAdapter#values}} */
    public Optional<Map<Place, List<String>>> values() {
        return Optional.of(Map.of());
    }
}
