package io.embeddedcluster.redis;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.history.History;
import io.embeddedcluster.internal.fault.EngineHandle;
import io.embeddedcluster.redis.internal.engine.RedisEngine;
import io.embeddedcluster.redis.internal.engine.Topology;
import io.embeddedcluster.redis.internal.slots.HashSlot;
import io.embeddedcluster.redis.internal.wire.Bytes;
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
public final class RedisCluster extends EngineHandle {

    private final RedisEngine engine;
    private final RedisFaults faults;
    private final Optional<String> password;

    RedisCluster(RedisEngine engine, Optional<String> password) {
        super(engine, RedisFaults.NO_RECORD_FILES);
        this.engine = engine;
        this.password = password;
        this.faults = new RedisFaults(engine, activeFaults(), this::nodes);
    }

    /** {@return a builder for new servers} */
    public static RedisClusterBuilder builder() {
        return new RedisClusterBuilder();
    }

    @Override
    public RedisFaults faults() {
        return faults;
    }

    /** {@return conditions to wait for} */
    public RedisAwait await() {
        return new RedisAwait(this, RedisAwait.DEFAULT_TIMEOUT);
    }

    /** {@return whether the servers are a Redis Cluster, in which each master has a part of the keys} */
    public boolean isCluster() {
        return engine.isCluster();
    }

    /** {@return the addresses of all servers, as {@code host:port,host:port}} */
    public String addresses() {
        return nodes().stream().map(ClusterNode::address).collect(Collectors.joining(","));
    }

    /** {@return the config {@code requirepass} with which the servers have started; empty if clients need no password} */
    public Optional<String> password() {
        return password;
    }

    /**
     * Returns a server.
     *
     * @param number 1 for the first server
     * @throws IllegalArgumentException if there is no such server
     */
    public ClusterNode node(int number) {
        List<ClusterNode> nodes = nodes();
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

    /** {@return the running replicas that copy a master at present} */
    public List<ClusterNode> replicasOf(ClusterNode master) {
        return topology().replicasOf(master.address()).stream().map(this::node).toList();
    }

    /** {@return what the clients have asked and were answered} It is off unless the test has asked for it, or calls {@link History#start()}. */
    public History history() {
        return engine.history();
    }

    @Override
    public Optional<History> recordedHistory() {
        return Optional.of(history()).filter(History::isRecording);
    }

    /** Starts these servers unless they run already. If all servers run then, waits until they serve all keys and the replicas have caught up. */
    @Override
    public void restart(List<? extends ClusterNode> absent) {
        super.restart(absent);
        if (!absent.isEmpty() && nodes().stream().allMatch(node -> node.isRunning() && !node.isPaused())) {
            await().until("all servers have recovered", () -> topology().hasRecovered());
        }
    }

    /** Leaves the writes that are lost by now out of {@link #lostWrites()} and of the findings. JUnit calls this between two tests. */
    @Override
    public void forgetEarlierTests() {
        engine.forgetLosses();
    }

    @Override
    public String describe() {
        return super.describe() + (engine.isClosed() ? "" : engine.topology().describe());
    }

    Topology topology() {
        engine.requireOpen();
        return engine.topology();
    }

    boolean isClosed() {
        return engine.isClosed();
    }

    /**
     * Returns the writes that servers have acknowledged to clients, but that the present data does not contain, sorted by server and time. Redis
     * allows most such losses, so {@link #check()} accepts them. Call this method when all faults are over. A server remembers only its last 100,000
     * writes. With JUnit, the list leaves out the losses of earlier tests, unless the class orders its methods.
     *
     * @throws IllegalStateException if no running master has the slot of a write
     */
    public List<LostWrite> lostWrites() {
        engine.requireOpen();
        return engine.lostWrites();
    }
}
