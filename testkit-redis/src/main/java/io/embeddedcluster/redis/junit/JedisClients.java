package io.embeddedcluster.redis.junit;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.junit.InjectedResource;
import io.embeddedcluster.redis.RedisCluster;
import java.util.Set;
import java.util.stream.Collectors;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.JedisCluster;
import redis.clients.jedis.JedisPooled;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.RedisClusterClient;

/** Makes clients of Jedis, with the constructors that all its versions have. Loaded only with Jedis on the class path. */
@SuppressWarnings("deprecation") // Tests use the older classes too.
final class JedisClients {

    private JedisClients() {}

    static InjectedResource jedisPooled(RedisCluster redis) {
        JedisPooled client = new JedisPooled(HostAndPort.from(redis.node(1).address()), config(redis));
        return new InjectedResource(client, client);
    }

    static InjectedResource redisClient(RedisCluster redis) {
        RedisClient client = RedisClient.builder()
                .hostAndPort(HostAndPort.from(redis.node(1).address()))
                .clientConfig(config(redis))
                .build();
        return new InjectedResource(client, client);
    }

    static InjectedResource jedisCluster(RedisCluster redis) {
        JedisCluster client = new JedisCluster(addresses(redis), config(redis));
        return new InjectedResource(client, client);
    }

    static InjectedResource redisClusterClient(RedisCluster redis) {
        RedisClusterClient client = RedisClusterClient.builder()
                .nodes(addresses(redis))
                .clientConfig(config(redis))
                .build();
        return new InjectedResource(client, client);
    }

    private static JedisClientConfig config(RedisCluster redis) {
        return DefaultJedisClientConfig.builder()
                .password(redis.password().orElse(null))
                .build();
    }

    private static Set<HostAndPort> addresses(RedisCluster redis) {
        return redis.nodes().stream()
                .map(ClusterNode::address)
                .map(HostAndPort::from)
                .collect(Collectors.toSet());
    }
}
