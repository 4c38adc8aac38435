package io.embeddedcluster.redis.internal.hazard;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.fault.ActiveFaults;
import io.embeddedcluster.internal.fault.FaultInjector;
import io.embeddedcluster.internal.hazard.Production;
import io.embeddedcluster.redis.internal.engine.ServersEngine;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Injects faults into Redis servers. Threading: any thread but an event loop. */
public final class ServerFaults extends FaultInjector {

    private final ServersEngine engine;
    private final Supplier<List<ClusterNode>> nodes;
    private final Optional<String> password;

    /** Makes the faults of running servers. */
    public ServerFaults(
            ServersEngine engine, ActiveFaults active, Supplier<List<ClusterNode>> nodes, Optional<String> password) {
        super(engine, active, nodes);
        this.engine = engine;
        this.nodes = nodes;
        this.password = password;
    }

    @Override
    protected Production production() {
        return new RedisProduction(engine, nodes, this, password);
    }
}
