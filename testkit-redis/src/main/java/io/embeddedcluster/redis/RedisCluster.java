package io.embeddedcluster.redis;

import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.history.History;
import io.embeddedcluster.internal.engine.ReplicaState;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.fault.ConditionAwait;
import io.embeddedcluster.internal.fault.EngineHandle;
import io.embeddedcluster.internal.fault.ForwardingCluster;
import io.embeddedcluster.internal.fault.ReplicaSetHandle;
import io.embeddedcluster.redis.internal.catalog.ServerFaults;
import io.embeddedcluster.redis.internal.engine.ServersEngine;
import io.embeddedcluster.redis.internal.engine.Topology;
import io.embeddedcluster.redis.internal.slots.HashSlot;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.world.ReplicaSet;
import io.embeddedcluster.world.RunningCluster;
import io.embeddedcluster.world.TrustedCertificate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Running Redis servers in this JVM. Clients connect over TCP on the loopback address.
 *
 * <pre>{@code
 * try (RedisCluster redis = RedisCluster.builder().masters(3).replicasPerMaster(1).start()) {
 *     redis.masterOf("cart:1").kill();
 *     redis.await().masterOf("cart:1").hasMaster();
 * }
 * }</pre>
 *
 * <p>Threading: any thread.
 */
public final class RedisCluster extends ForwardingCluster implements RunningCluster {

    private final ServersEngine engine;
    private final RedisFaults faults;

    RedisCluster(ServersEngine engine) {
        this(engine, new EngineHandle(engine, (active, nodes) -> new ServerFaults(engine, active, nodes)));
    }

    private RedisCluster(ServersEngine engine, EngineHandle general) {
        super(general);
        this.engine = engine;

        this.faults = new RedisFaults(engine, general);
        ClusterParts.register(this, general.faults());
    }

    /** {@return a builder for new servers} */
    public static RedisClusterBuilder builder() {
        return new RedisClusterBuilder();
    }

    @Override
    public RedisFaults faults() {
        return faults;
    }

    @Override
    public RedisAwait await() {
        return new RedisAwait(this, ConditionAwait.of(this));
    }

    /** {@return whether the servers are a Redis Cluster, in which each master has a part of the keys} */
    public boolean isCluster() {
        return engine.isCluster();
    }

    /** {@return the addresses of all servers, as {@code host:port,host:port}} */
    public String addresses() {
        return servers().stream().map(ClusterNode::address).collect(Collectors.joining(","));
    }

    /** {@return the masters and the replicas} {@link #nodes()} also has the sentinels. */
    public List<ClusterNode> servers() {
        return nodes().subList(0, engine.plan().serverCount());
    }

    /** {@return the sentinels, which have names such as {@code sentinel-1}; empty unless the test has asked for them} */
    public List<ClusterNode> sentinels() {
        return nodes().subList(engine.plan().serverCount(), nodes().size());
    }

    /**
     * Returns the name under which clients ask the sentinels for the master.
     *
     * @throws IllegalStateException if there are no sentinels
     */
    public String sentinelMasterName() {
        if (!engine.plan().hasSentinels()) {
            throw new IllegalStateException("the servers have no sentinels (expected: sentinels = 3, for example)");
        }
        return engine.plan().sentinels().masterName();
    }

    /** {@return the config {@code requirepass} of the sentinels; empty if their clients need no password} */
    public Optional<String> sentinelPassword() {
        return engine.plan().sentinels().password();
    }

    /** {@return the first user, as which injected clients log in; empty if the test has declared no users} */
    public Optional<String> user() {
        return engine.plan().user();
    }

    /** {@return the password of the first user, or else the config {@code requirepass}; empty if clients need no password} */
    public Optional<String> password() {
        return engine.plan().password();
    }

    /** {@return the certificate that the clients of servers and sentinels must trust; empty without TLS} */
    public Optional<TrustedCertificate> trustedCertificate() {
        return engine.trustedCertificate();
    }

    /**
     * Returns a server.
     *
     * @param number 1 for the first server
     * @throws IllegalArgumentException if there is no such server
     */
    public ClusterNode node(int number) {
        List<ClusterNode> nodes = servers();
        if (number < 1 || number > nodes.size()) {
            throw new IllegalArgumentException("node: " + number + " (expected: 1 to " + nodes.size() + ")");
        }
        return nodes.get(number - 1);
    }

    /** {@return the slot of a key, which decides where a cluster keeps the key} */
    public int slotOf(String key) {
        return HashSlot.of(Bytes.of(key));
    }

    /**
     * Returns the master that has a key. If the master has died, this method returns it until a replica has taken its place.
     *
     * @throws IllegalStateException if no server answers, or no master owns the slot of the key
     */
    public ClusterNode masterOf(String key) {
        return masterOfSlot(slotOf(key));
    }

    /**
     * Returns the master that owns a slot. If the master has died, this method returns it until a replica has taken its place.
     *
     * @param slot 0 to 16383
     * @throws IllegalStateException if no server answers, or no master owns the slot
     */
    public ClusterNode masterOfSlot(int slot) {
        if (slot < 0 || slot >= HashSlot.COUNT) {
            throw new IllegalArgumentException("slot: " + slot + " (expected: 0 to " + (HashSlot.COUNT - 1) + ")");
        }
        return topology()
                .masterOfSlot(slot)
                .map(this::node)
                .orElseThrow(() -> new IllegalStateException("no master owns slot " + slot + "\n" + describe()));
    }

    /**
     * Returns the master of a key and its replicas, with the words for a failover that all systems have. A server that is down belongs to no
     * master, so {@link ReplicaSet#awaitInSync} waits for all servers.
     */
    public ReplicaSet replicaSet(String key) {
        int slot = slotOf(key);
        return new ReplicaSetHandle(
                this,
                new ReplicaState(
                        "slot " + slot,
                        () -> topology()
                                .servingMaster(slot)
                                .map(number -> node(number).name()),
                        () -> () -> topology().serves(slot) && topology().hasRecovered()));
    }

    /** {@return the running replicas that copy a master at present} */
    public List<ClusterNode> replicasOf(ClusterNode master) {
        return topology().replicasOf(master.address()).stream().map(this::node).toList();
    }

    /**
     * {@return what the clients have asked and were answered} It is off unless the test has asked for it, or calls {@link History#start()}.
     *
     * <p>The history records each command of a client as one operation. It does not record the messages to subscribers, or the commands
     * inside a script. It keeps no password.
     *
     * <p>The operation of a command inside {@code MULTI} ends when its transaction ends. A failed script or {@code MIGRATE} has the outcome
     * {@code INFO}, which means "unknown", because it may have written before it failed. If the server has refused it, as with
     * {@code NOSCRIPT} or {@code MOVED}, the outcome is {@code FAIL}.
     *
     * <p>A reliable queue moves each job to a processing list, as with {@code BLMOVE}, and removes it there when the work is done. The
     * history records the move as the delivery of the job, and the removal as its acknowledgement.
     */
    @Override
    public History history() {
        return engine.history();
    }

    /** Starts these servers unless they run already. If all servers run then, waits until they serve all keys and the replicas have caught up. */
    public void restart(List<? extends ClusterNode> absent) {
        ClusterParts.of(this).target().restart(absent);
    }

    /**
     * Checks that the servers kept the promises of Redis: a synced write survives a restart, a write that {@code WAIT} has confirmed survives the
     * promotion of its replica, a slot has one master in each epoch, and a replica that has caught up has the data of its master. Redis allows
     * other losses, which {@link #lostWrites()} lists. The engine {@code redis} compares only the replicas.
     *
     * @return the result, without anomalies
     * @throws io.embeddedcluster.check.CheckFailedError if a promise was broken
     * @throws IllegalStateException if no running master has the slot of a write, or if no client has written
     */
    @Override
    public CheckResult check() {
        return super.check();
    }

    @Override
    public String describe() {
        return super.describe() + (engine.isClosed() ? "" : engine.topology().describe());
    }

    Topology topology() {
        engine.requireOpen();
        return engine.topology();
    }

    /**
     * Returns the writes that servers have acknowledged to clients, but that the present data does not contain, sorted by server and time. Redis
     * allows most such losses, so {@link #check()} accepts them. Call this method when all faults are over. A server remembers only its last 100,000
     * writes. With JUnit, the list leaves out the losses of earlier tests, unless the class orders its methods.
     *
     * @throws IllegalStateException if no running master has the slot of a write
     * @throws UnsupportedOperationException with the engine {@code redis}
     */
    public List<LostWrite> lostWrites() {
        engine.requireOpen();
        return engine.lostWrites().stream()
                .map(lost -> new LostWrite(
                        lost.node(),
                        lost.command(),
                        lost.key(),
                        lost.offset(),
                        LossCause.valueOf(lost.cause().name()),
                        lost.story()))
                .toList();
    }
}
