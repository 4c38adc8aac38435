package io.embeddedcluster.corpus.redis;

import io.embeddedcluster.corpus.Disguise;
import io.embeddedcluster.world.Instance;
import java.util.function.Supplier;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** A connection to one server. After an error, the next call opens a new connection. */
public final class Reconnecting implements AutoCloseable {

    /** Some commands. */
    public interface Work {
        void with(Jedis redis) throws InterruptedException;
    }

    private final Supplier<HostAndPort> address;
    private Jedis redis;

    public Reconnecting(String address) {
        this(() -> HostAndPort.from(address));
    }

    /** @param address names the server of each new connection */
    Reconnecting(Supplier<HostAndPort> address) {
        this.address = address;
    }

    /** {@return the master that the first sentinel names now} */
    static HostAndPort master(Instance instance) {
        try (Jedis sentinel = new Jedis(HostAndPort.from(
                instance.properties().getProperty("redis.sentinels").split(",", 2)[0]))) {
            return HostAndPort.from(String.join(
                    ":",
                    sentinel.sentinelGetMasterAddrByName(instance.properties().getProperty("redis.sentinel.master"))));
        }
    }

    public Reconnecting(Instance instance) {
        this(instance.properties().getProperty("redis.nodes"));
    }

    /** {@return whether the commands have ended without an error} */
    public boolean attempt(Work work) throws InterruptedException {
        try {
            redis = redis == null ? new Jedis(address.get()) : redis;
            work.with(redis);
            return true;
        } catch (JedisException failed) {
            close();
            Thread.sleep(Disguise.present().retryPause().toMillis());
            return false;
        }
    }

    @Override
    public void close() {
        Jedis last = redis;
        try (last) {
            redis = null;
        } catch (JedisException broken) {
            // The connection is closed all the same.
        }
    }
}
