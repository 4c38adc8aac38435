package io.embeddedcluster.benchmark.row;

import io.embeddedcluster.benchmark.peer.Peer;
import io.embeddedcluster.benchmark.peer.Servers;
import redis.clients.jedis.UnifiedJedis;

/** How long it takes from the start of a JVM until a test has set a key. */
final class FirstSet implements FirstUse {

    @Override
    public void use(Peer peer, Servers servers, Figures figures) throws Exception {
        try (UnifiedJedis client = RedisClients.connect(peer, servers)) {
            client.set("key", "value");
            figures.add("JVM start to first SET", Unit.MILLIS, JvmStart.millisAgo());
        }
    }
}
