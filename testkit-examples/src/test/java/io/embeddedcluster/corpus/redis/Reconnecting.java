package io.embeddedcluster.corpus.redis;

import io.embeddedcluster.world.Instance;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** A connection to one server. After an error, the next call opens a new connection. */
public final class Reconnecting implements AutoCloseable {

    /** Some commands. */
    public interface Work {
        void with(Jedis redis) throws InterruptedException;
    }

    private final HostAndPort address;
    private Jedis redis;

    public Reconnecting(String address) {
        this.address = HostAndPort.from(address);
    }

    public Reconnecting(Instance instance) {
        this(instance.properties().getProperty("redis.nodes"));
    }

    /** {@return whether the commands have ended without an error} */
    public boolean attempt(Work work) throws InterruptedException {
        try {
            redis = redis == null ? new Jedis(address) : redis;
            work.with(redis);
            return true;
        } catch (JedisException failed) {
            close();
            Thread.sleep(50);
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
