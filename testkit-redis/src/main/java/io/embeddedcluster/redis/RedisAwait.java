package io.embeddedcluster.redis;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.world.Await;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Waits for a condition of Redis servers, with a deadline in real time. If the condition does not become true in time, a {@link
 * io.embeddedcluster.world.ClusterStateException} names the condition and shows the state of the servers.
 *
 * <p>Immutable. Threading: any thread.
 */
public final class RedisAwait implements Await {

    private final RedisCluster redis;
    private final Await general;

    RedisAwait(RedisCluster redis, Await general) {
        this.redis = redis;
        this.general = general;
    }

    @Override
    public RedisAwait atMost(Duration timeout) {
        return new RedisAwait(redis, general.atMost(timeout));
    }

    @Override
    public void isRecovered() {
        general.isRecovered();
    }

    @Override
    public void isAtRest() {
        general.isAtRest();
    }

    /** Waits until clients can read and write all keys. */
    public void isServed() {
        until("all keys are served", () -> redis.topology().servesAllSlots());
    }

    /** Waits until all servers run, and each replica has all data of its master. A master that was replaced must have become a replica. */
    public void isFullyReplicated() {
        until(
                "all replicas have the data of their masters",
                () -> redis.topology().isFullyReplicated());
    }

    /**
     * Returns conditions about the master of a slot.
     *
     * @param slot 0 to 16383, as {@link RedisCluster#slotOf} returns it
     */
    public MasterAwait slot(int slot) {
        return new MasterAwait(this, redis, slot);
    }

    /** {@return conditions about the master that has a key} */
    public MasterAwait masterOf(String key) {
        return slot(redis.slotOf(key));
    }

    @Override
    public void until(String what, BooleanSupplier condition) {
        general.until(what, condition);
    }

    /** Waits for the master of one slot. */
    public static final class MasterAwait {

        private final RedisAwait await;
        private final RedisCluster redis;
        private final int slot;

        private MasterAwait(RedisAwait await, RedisCluster redis, int slot) {
            this.await = await;
            this.redis = redis;
            this.slot = slot;
        }

        /** Waits until a master serves the slot, and returns the master. */
        public ClusterNode hasMaster() {
            await.until("slot " + slot + " has a master", () -> redis.topology().serves(slot));
            return redis.masterOfSlot(slot);
        }

        /** Waits until another master than this one serves the slot, and returns the other master. */
        public ClusterNode isNot(ClusterNode master) {
            await.until(
                    "slot " + slot + " has another master than " + master,
                    () -> redis.topology().serves(slot)
                            && !redis.masterOfSlot(slot).equals(master));
            return redis.masterOfSlot(slot);
        }
    }
}
