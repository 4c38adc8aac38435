package io.embeddedcluster.redis.internal.engine;

import io.embeddedcluster.internal.engine.Disturbance;
import io.embeddedcluster.internal.engine.live.LiveEngine;
import io.embeddedcluster.internal.engine.live.LiveNodes;
import io.embeddedcluster.redis.internal.check.LossStory;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Runs Redis servers: our own, or real ones. Threading: any thread but an event loop. */
public abstract class ServersEngine extends LiveEngine {

    /** Makes the engine of running servers. */
    protected ServersEngine(LiveNodes live) {
        super(live);
    }

    /** {@return whether the servers are a Redis Cluster} */
    public abstract boolean isCluster();

    /** {@return which server has which role} */
    public abstract Topology topology();

    /**
     * Makes a node repeat its present answers about the topology.
     *
     * @throws IllegalStateException if the servers are no cluster, or if the node is down or paused
     */
    public abstract Disturbance freezeTopology(String node);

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

    /** Lets the short-lived keys expire that the clients with these addresses have changed last. Real servers keep the keys. */
    public void endLeases(Predicate<String> addresses) {}

    /** {@return whether the servers have no list, stream or sorted set any more; empty if the history shows no queue} */
    public Optional<Boolean> isDrained() {
        return Optional.empty();
    }
}
