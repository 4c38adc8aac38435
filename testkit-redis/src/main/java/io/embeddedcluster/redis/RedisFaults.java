package io.embeddedcluster.redis;

import io.embeddedcluster.fault.ClusterFaults;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.FaultTarget;
import io.embeddedcluster.internal.fault.EngineHandle;
import io.embeddedcluster.internal.fault.ForwardingClusterFaults;
import io.embeddedcluster.redis.internal.catalog.ServerFaults;
import io.embeddedcluster.redis.internal.engine.ServersEngine;
import java.time.Duration;
import java.util.List;

/** Injects faults into Redis servers. Threading: any thread but an event loop. */
public final class RedisFaults extends ForwardingClusterFaults implements ClusterFaults {

    private final ServersEngine engine;
    private final EngineHandle handle;
    private final ServerFaults general;

    RedisFaults(ServersEngine engine, EngineHandle handle) {
        super(handle.faults());
        this.engine = engine;
        this.handle = handle;
        this.general = (ServerFaults) handle.faults();
    }

    /**
     * Selects a server, to inject faults into its work.
     *
     * @throws IllegalArgumentException if the node is not one of these servers
     */
    public RedisNodeFaults on(FaultTarget node) {
        return new RedisNodeFaults(engine, handle, general.nodeName(node));
    }

    /**
     * Begins to move a slot to another master, as {@code redis-cli --cluster reshard} does. Half of its keys move at once, rounded up. While the fault
     * lasts, clients get {@code ASK} for moved and new keys, and {@code TRYAGAIN} for a command whose keys are on both masters. Closing the fault
     * completes the move, and then clients get {@code MOVED}. If one of the two masters is down or cut off at that time, the slot stays half moved.
     *
     * <p>If the slot has stayed half moved, the testkit writes the event {@code operation-unfinished} into the journal. To complete the
     * move, call this method again.
     *
     * @param slot 0 to 16383, as {@link RedisCluster#slotOf} returns it
     * @return the fault, which has fired once
     * @throws IllegalArgumentException if the target is not another running master
     * @throws IllegalStateException if the servers are no cluster, if the owner is down, or if the slot is moving to a third master
     */
    public Fault moveSlot(int slot, FaultTarget target) {
        return general.moveSlot(slot, target, List.of());
    }

    /**
     * Lets a master hand its role to a replica without the loss of a write, and returns when the master is a replica. In a cluster, this is {@code CLUSTER
     * FAILOVER}: clients get {@code MOVED}, and the new roles stay. Without a cluster, this is {@code FAILOVER}: writes get {@code READONLY} until
     * the fault is closed, and then the master gets its role back.
     * With sentinels, this is {@code SENTINEL FAILOVER}: the new roles stay, and the writes that the former master still accepts are lost.
     *
     * <p>With sentinels, the former master accepts writes for about one more second. Without a cluster or sentinels, writes wait up to a
     * second before they get {@code READONLY}. If the master cannot get its role back because a server is down, the testkit writes the
     * event {@code operation-unfinished} into the journal.
     *
     * @return the fault, which has fired once
     * @throws IllegalArgumentException if the node is not a running master with a running replica
     * @throws IllegalStateException if no replica has taken over after three attempts of some seconds
     */
    public Fault failOver(FaultTarget master) {
        return general.failOver(master);
    }

    /**
     * Keeps a replica behind its master: everything that its present master sends to it arrives late. Clients read old values from the replica,
     * and {@code WAIT} takes longer.
     *
     * @param lag more than zero
     * @throws IllegalArgumentException if the node is not a running replica
     */
    public Fault lagReplica(FaultTarget replica, Duration lag) {
        return general.lagReplica(replica, lag);
    }

    /**
     * Evicts keys as if other applications had filled the memory. The {@code maxmemory-policy} must allow it: a policy {@code volatile-…} evicts only
     * keys with an expiry.
     *
     * @param key or a pattern as for {@code KEYS}, such as {@code lock:*}
     * @return the fault, which has fired once for each key
     * @throws IllegalStateException if no running master can evict such a key
     * @throws UnsupportedOperationException with the engine {@code redis}
     */
    public Fault evict(String key) {
        return general.evict(key);
    }
}
