package shop;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** Packs the orders of a list in Redis, and keeps the parcels in memory. */
public final class Packer implements AutoCloseable {

    /** How the application handles an error of Redis. */
    public enum Design {
        CORRECT,
        /** It takes an order before it packs it, and takes a failed write for a success. */
        LOSES,
        /** It packs a second parcel for an order that comes again. */
        DOUBLES,
        /** It takes its own lock for the lock of another packer. */
        NEVER_FINISHES
    }

    private static final Duration BETWEEN_POLLS = Duration.ofMillis(100);
    private static final Duration AFTER_ERROR = Duration.ofSeconds(3);

    private final HostAndPort server;
    private final Design design;
    private final List<String> parcels = new CopyOnWriteArrayList<>();
    private final Semaphore packed = new Semaphore(0);
    private volatile boolean isOpen = true;

    /** Begins to pack. */
    public Packer(String address, Design design) {
        this.server = HostAndPort.from(address);
        this.design = design;
        Thread.ofPlatform().daemon().start(this::work);
    }

    private void work() {
        while (isOpen) {
            try (Jedis redis = new Jedis(server)) {
                while (isOpen) {
                    packNext(redis);
                }
            } catch (JedisException failed) {
                LockSupport.parkNanos(AFTER_ERROR.toNanos());
            }
        }
    }

    private void packNext(Jedis redis) {
        String order = design == Design.LOSES ? redis.lpop("orders") : redis.lindex("orders", 0);
        if (order == null || (design == Design.NEVER_FINISHES && redis.hsetnx("locks", order, "taken") == 0)) {
            LockSupport.parkNanos(BETWEEN_POLLS.toNanos());
            return;
        }
        redis.sadd("packed", order);
        if (design == Design.DOUBLES || !parcels.contains(order)) {
            parcels.add(order);
            packed.release();
        }
        redis.lrem("orders", 1, order);
    }

    /** Notes a wish of a customer in the background. */
    public CompletableFuture<Boolean> wish(String item) {
        return CompletableFuture.supplyAsync(() -> {
            try (Jedis redis = new Jedis(server)) {
                redis.sadd("wishes", item);
            } catch (JedisException failed) {
                if (design != Design.LOSES) {
                    throw failed;
                }
            }
            return true;
        });
    }

    /** {@return whether so many further parcels have come within a time} */
    public boolean awaitParcels(int count, Duration limit) throws InterruptedException {
        return packed.tryAcquire(count, limit.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** {@return the parcels so far} */
    public List<String> parcels() {
        return List.copyOf(parcels);
    }

    @Override
    public void close() {
        isOpen = false;
    }
}
