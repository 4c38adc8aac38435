package io.embeddedcluster.benchmark.row;

import io.embeddedcluster.benchmark.peer.Peer;
import redis.clients.jedis.UnifiedJedis;

/** How long it takes from the start of a JVM until a test has set a key. */
final class FirstSet implements Measurement {

    @Override
    public void measure(Peer peer, Figures figures) throws Exception {
        try (UnifiedJedis client = RedisClients.connect(peer, peer.start())) {
            client.set("key", "value");
            figures.add("JVM start to first SET", Unit.MILLIS, JvmStart.millisAgo());
        }
    }
}
