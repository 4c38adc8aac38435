package io.embeddedcluster.redis;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.fault.Durations;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Waits for a condition of Redis servers, with a deadline in real time. If the condition does not become true in time, an {@link
 * IllegalStateException} names the condition and shows the state of the servers.
 *
 * <p>Immutable. Threading: any thread.
 */
public final class RedisAwait {

    static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

    private final RedisCluster redis;
    private final Duration timeout;

    RedisAwait(RedisCluster redis, Duration timeout) {
        this.redis = redis;
        this.timeout = timeout;
    }

    /**
     * Returns the same conditions with another deadline.
     *
     * @param timeout more than zero, at most a hundred years; 30 seconds by default
     */
    public RedisAwait atMost(Duration timeout) {
        Durations.requirePositive("timeout", timeout);
        return new RedisAwait(redis, timeout);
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

    /**
     * Waits for any condition.
     *
     * @param what the condition in words, for example {@code "all orders are shipped"}
     */
    public void until(String what, BooleanSupplier condition) {
        boolean isTrue = Polling.await(what, timeout, () -> {
            if (redis.isClosed()) {
                throw new IllegalStateException("waited until " + what + ", but the cluster was closed");
            }
            return condition.getAsBoolean();
        });
        if (!isTrue) {
            throw new IllegalStateException("waited " + timeout + " until " + what + ", in vain\n" + redis.describe());
        }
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
