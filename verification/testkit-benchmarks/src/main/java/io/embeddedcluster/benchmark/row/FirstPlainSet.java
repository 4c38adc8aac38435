package io.embeddedcluster.benchmark.row;

import io.embeddedcluster.benchmark.peer.Peer;
import io.embeddedcluster.benchmark.peer.Servers;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/** As {@link FirstSet}, but with one connection of Jedis, which starts much sooner than a pool. */
final class FirstPlainSet implements FirstUse {
    @Override
    public void use(Peer peer, Servers servers, Figures figures) {
        try (Jedis client = new Jedis(HostAndPort.from(servers.addresses()))) {
            client.set("key", "value");
            figures.add("JVM start to first SET without a pool", Unit.MILLIS, JvmStart.millisAgo());
        }
    }
}
