package io.embeddedcluster.redis.internal.node;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.command.Settings;
import io.embeddedcluster.redis.internal.command.Subscriptions;
import io.embeddedcluster.redis.internal.data.Keyspace;
import io.embeddedcluster.redis.internal.effect.Effect;
import io.embeddedcluster.redis.internal.history.DataHistory;
import io.embeddedcluster.redis.internal.slots.ClusterMember;
import io.embeddedcluster.redis.internal.slots.ClusterPlan;
import io.embeddedcluster.redis.internal.slots.ClusterSpec;
import io.embeddedcluster.redis.internal.slots.HashSlot;
import io.embeddedcluster.redis.internal.slots.LocalServer;
import io.embeddedcluster.redis.internal.slots.NodeAddress;
import io.embeddedcluster.redis.internal.slots.Redirection;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Numbers;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Connects a server with its cluster. A cluster has only database 0. */
final class ClusterPart implements LocalServer {

    private static final Bytes DEL = Bytes.of("DEL");
    private static final Bytes FLUSHALL = Bytes.of("FLUSHALL");

    private static final Map<String, String> REFUSED_COMMANDS = Map.of(
            "failover", "ERR FAILOVER not allowed in cluster mode. Use CLUSTER FAILOVER command instead.",
            "move", "ERR MOVE is not allowed in cluster mode",
            "replicaof", "ERR REPLICAOF not allowed in cluster mode.",
            "slaveof", "ERR REPLICAOF not allowed in cluster mode.",
            "swapdb", "ERR SWAPDB is not allowed in cluster mode");

    private final Server server;
    private final DataHistory history;
    private final ClusterMember member;
    private final ClusterGate gate;
    private ClusterSpec spec;

    /**
     * The parts of the server that its cluster needs.
     *
     * @param keys of database 0
     * @param repeat runs commands that no client has sent
     * @param pause lets writes wait during a manual failover
     */
    record Server(
            CommandTable commands,
            Keyspace keys,
            Subscriptions subscriptions,
            DataCopies copies,
            Consumer<List<Effect>> repeat,
            Pause pause) {}

    // Reference redis#cluster-and-sentinels: If our server loads keys whose slot belongs to another master, it keeps
    // these keys, and answers `MOVED` for them.
    /** Makes the part of one run. */
    ClusterPart(Host host, NodeSetup setup, ClusterPlan.Seat seat, Server server) {
        this.history = server.copies().history();
        this.server = server;
        Settings settings = setup.settings();
        this.spec = spec(settings);
        settings.onChange(() -> spec = spec(settings));
        this.member = new ClusterMember(() -> spec, host, this, seat, setup.directory(), setup.exit());
        server.copies().replication().whenConnected(member::dataArrived);
        this.gate = new ClusterGate(
                server.commands(),
                new Redirection(member, key -> server.keys().find(key).isPresent()));
    }

    private static ClusterSpec spec(Settings settings) {
        return new ClusterSpec(
                settings.number("cluster-node-timeout"),
                settings.isOn("cluster-require-full-coverage"),
                settings.isOn("cluster-allow-reads-when-down"),
                (int) settings.number("cluster-replica-validity-factor"));
    }

    ClusterMember member() {
        return member;
    }

    ClusterGate gate() {
        return gate;
    }

    /**
     * Checks whether a command can run on a node of a cluster.
     *
     * @param name of the command, in lower case
     * @throws CommandException if not
     */
    static void require(String name, List<Bytes> request) {
        String refusal = REFUSED_COMMANDS.get(name);
        if (refusal != null) {
            throw new CommandException(refusal);
        }
        if (name.equals("select") && Numbers.whole(request.get(1)).orElse(0) != 0) {
            throw new CommandException("ERR SELECT is not allowed in cluster mode");
        }
    }

    /** A server with data is never at 0, because clients ignore replicas at 0. */
    @Override
    public long offset() {
        return server.copies().replication().isStale()
                        && server.copies().replication().offset() == 0
                ? 0
                : server.copies().replication().offset() + 1;
    }

    @Override
    public long masterSilenceMillis() {
        return server.copies().replication().masterSilenceMillis();
    }

    @Override
    public List<Bytes> keys(int slot, long most) {
        return server.keys().keysOf(slot, most, HashSlot::of);
    }

    @Override
    public int keyCount(int slot) {
        return server.keys().sizeOf(slot, HashSlot::of);
    }

    @Override
    public boolean hasKeys() {
        return server.keys().size() > 0;
    }

    @Override
    public void release(int slot) {
        List<Bytes> left = keys(slot, Long.MAX_VALUE);
        history.release(slot, left);
        left.forEach(key -> server.repeat().accept(List.of(new Effect(0, List.of(DEL, key)))));
    }

    @Override
    public void follow(NodeAddress master) {
        server.copies().replication().follow(master.host(), master.port());
    }

    @Override
    public void lead() {
        server.copies().replication().lead();
    }

    @Override
    public void elected(long epoch, BitSet slots) {
        history.elected(epoch, slots);
    }

    @Override
    public void clear() {
        server.repeat().accept(List.of(new Effect(0, List.of(FLUSHALL))));
    }

    @Override
    public void publish(Bytes channel, Bytes message, boolean isSharded) {
        if (isSharded) {
            server.subscriptions().publishSharded(channel, message);
        } else {
            server.subscriptions().publish(channel, message);
        }
    }

    /** Ends the subscriptions to channels in slots that another node serves now. */
    void endLostSubscriptions() {
        BitSet lost = member.table().takeLost();
        server.subscriptions().removeSharded(channel -> lost.get(HashSlot.of(channel)));
    }

    @Override
    public void pauseWrites(boolean isPaused) {
        server.pause().pauseWrites(isPaused);
    }
}
