package io.embeddedcluster.redis;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.config.SimilarNames;
import io.embeddedcluster.internal.engine.NodeCapability;
import io.embeddedcluster.internal.fault.ActiveFaults;
import io.embeddedcluster.internal.fault.NodeInjector;
import io.embeddedcluster.redis.internal.command.CommandNames;
import io.embeddedcluster.redis.internal.engine.RedisEngine;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Injects faults into the work of a server. Immutable. Threading: any thread but an event loop. */
public final class RedisNodeFaults extends NodeInjector {

    private final RedisEngine engine;
    private final ActiveFaults active;
    private final String node;

    RedisNodeFaults(RedisEngine engine, ActiveFaults active, String node) {
        super(engine, active, Set.of(node));
        this.engine = engine;
        this.active = active;
        this.node = node;
    }

    /**
     * Selects the requests of one command.
     *
     * @param name the first word of the command, as in {@code SET} or {@code CLUSTER}
     * @throws IllegalArgumentException if the servers have no such command
     */
    public RedisCommandFaults command(String name) {
        String command = name.toUpperCase(Locale.ROOT);
        if (!CommandNames.all().contains(command)) {
            throw new IllegalArgumentException("command: " + name + " (expected: the first word of a command, such as "
                    + SimilarNames.of(command.split(" ", 2)[0], CommandNames.all()) + ")");
        }
        return new RedisCommandFaults(requests(command, Set.of(command)), command, Optional.empty());
    }

    /**
     * Makes the server give clients its present answers to {@code CLUSTER SLOTS}, {@code CLUSTER SHARDS} and {@code CLUSTER NODES}, whatever happens
     * to the cluster later. The server still takes part in failovers, and its redirections name the true master. The fault stays when the server
     * restarts. It does not change these commands inside a transaction or a script.
     *
     * @return the fault, which fires with each such answer
     * @throws IllegalStateException if the servers are no cluster, or if this server is down or paused
     */
    public Fault freezeTopology() {
        String description = "frozen topology at " + nodes();
        active.require(NodeCapability.REQUEST_FAULTS, description);
        return active.add(description, engine.freezeTopology(node));
    }
}
