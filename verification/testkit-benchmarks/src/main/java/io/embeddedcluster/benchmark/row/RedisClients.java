package io.embeddedcluster.benchmark.row;

import io.embeddedcluster.benchmark.peer.Peer;
import io.embeddedcluster.benchmark.peer.Peer.Size;
import io.embeddedcluster.benchmark.peer.Servers;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.UnifiedJedis;

/** Clients of Jedis, with its defaults. */
final class RedisClients {

    private RedisClients() {}

    static UnifiedJedis connect(Peer peer, Servers servers) {
        Set<HostAndPort> addresses = Stream.of(servers.addresses().split(",", -1))
                .map(HostAndPort::from)
                .collect(Collectors.toSet());
        return peer.size() == Size.REDIS_CLUSTER
                ? RedisClusterClient.create(addresses)
                : RedisClient.create(addresses.iterator().next());
    }
}
