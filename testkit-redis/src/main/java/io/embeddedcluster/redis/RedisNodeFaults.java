package io.embeddedcluster.redis;

import io.embeddedcluster.fault.CrashPoints;
import io.embeddedcluster.fault.Event;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.MessageFaults;
import io.embeddedcluster.internal.config.SimilarNames;
import io.embeddedcluster.internal.engine.NodeCapability;
import io.embeddedcluster.internal.fault.ActiveFaults;
import io.embeddedcluster.internal.fault.EngineHandle;
import io.embeddedcluster.internal.fault.NodeInjector;
import io.embeddedcluster.redis.internal.command.CommandNames;
import io.embeddedcluster.redis.internal.engine.ServersEngine;
import io.embeddedcluster.redis.internal.sentinel.SentinelCommands;
import io.embeddedcluster.redis.internal.sentinel.SentinelSeat;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Injects faults into the work of a server. Immutable. Threading: any thread but an event loop. */
public final class RedisNodeFaults {

    private final ServersEngine engine;
    private final ActiveFaults active;
    private final NodeInjector general;
    private final String node;

    RedisNodeFaults(ServersEngine engine, EngineHandle handle, String node) {
        this.engine = engine;
        this.active = handle.activeFaults();
        this.general = handle.on(node);
        this.node = node;
    }

    /** Selects the moments at which this server writes an event into the journal, such as {@code Event.ofKind("became-master")}. */
    public CrashPoints at(Event event) {
        return general.at(event);
    }

    /**
     * Slows the server down, as if other programs used its processor.
     *
     * @param factor how many times as long all its work takes; above 1, at most 1,000
     */
    public Fault slowDown(double factor) {
        return general.slowDown(factor);
    }

    /**
     * Selects the messages that this server sends to subscribers, and the invalidations for the caches of clients.
     *
     * <p>On a sentinel, this selects the events that the sentinel publishes, such as {@code +switch-master}. If Lettuce misses this event,
     * it can still learn of the new master from {@code +role-change} or {@code +sdown}.
     */
    public MessageFaults messages() {
        return general.messages();
    }

    /**
     * Selects the requests of one command.
     *
     * <p>You cannot select a subcommand, such as {@code CLUSTER SLOTS}. The fault never hits the commands that sentinels send to servers.
     *
     * @param name the first word of the command, as in {@code SET} or {@code CLUSTER}
     * @throws IllegalArgumentException if the servers have no such command
     */
    public RedisCommandFaults command(String name) {
        String command = name.toUpperCase(Locale.ROOT);
        boolean isSentinel = node.startsWith(SentinelSeat.KIND);
        if (isSentinel && !SentinelCommands.has(name)) {
            throw new IllegalArgumentException(
                    "command: " + name + " (expected: the first word of a command of a sentinel, such as SENTINEL)");
        }
        if (!isSentinel && !CommandNames.all().contains(command)) {
            throw new IllegalArgumentException("command: " + name + " (expected: the first word of a command, such as "
                    + SimilarNames.of(command.split(" ", 2)[0], CommandNames.all()) + ")");
        }
        return new RedisCommandFaults(general.requests(command, Set.of(command)), command, Optional.empty());
    }

    /**
     * Makes the server give clients its present answers to {@code CLUSTER SLOTS}, {@code CLUSTER SHARDS} and {@code CLUSTER NODES}, whatever happens
     * to the cluster later. The server still takes part in failovers, and its redirections name the true master. The fault stays when the server
     * restarts. It does not change these commands inside a transaction or a script.
     *
     * <p>A client can ask any server for the topology, so inject this fault on all servers.
     *
     * @return the fault, which fires with each such answer
     * @throws IllegalStateException if the servers are no cluster, or if this server is down or paused
     * @throws UnsupportedOperationException with the engine {@code redis}
     */
    public Fault freezeTopology() {
        String description = "frozen topology at " + general.nodes();
        active.require(NodeCapability.REQUEST_FAULTS, description);
        return active.add(description, engine.freezeTopology(node));
    }
}
