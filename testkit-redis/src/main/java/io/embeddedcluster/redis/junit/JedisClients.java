package io.embeddedcluster.redis.junit;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.junit.InjectedResource;
import io.embeddedcluster.redis.RedisCluster;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.JedisCluster;
import redis.clients.jedis.JedisPooled;
import redis.clients.jedis.JedisSentinelPool;
import redis.clients.jedis.JedisSentineled;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.RedisSentinelClient;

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
        JedisCluster client = new JedisCluster(addresses(redis.servers()), config(redis));
        return new InjectedResource(client, client);
    }

    static InjectedResource redisClusterClient(RedisCluster redis) {
        RedisClusterClient client = RedisClusterClient.builder()
                .nodes(addresses(redis.servers()))
                .clientConfig(config(redis))
                .build();
        return new InjectedResource(client, client);
    }

    static InjectedResource sentinelPool(RedisCluster redis) {
        JedisSentinelPool pool = new JedisSentinelPool(
                redis.sentinelMasterName(), addresses(redis.sentinels()), config(redis), sentinelConfig(redis));
        return new InjectedResource(pool, pool);
    }

    static InjectedResource jedisSentineled(RedisCluster redis) {
        JedisSentineled client = new JedisSentineled(
                redis.sentinelMasterName(), config(redis), addresses(redis.sentinels()), sentinelConfig(redis));
        return new InjectedResource(client, client);
    }

    static InjectedResource redisSentinelClient(RedisCluster redis) {
        RedisSentinelClient client = RedisSentinelClient.builder()
                .masterName(redis.sentinelMasterName())
                .sentinels(addresses(redis.sentinels()))
                .sentinelClientConfig(sentinelConfig(redis))
                .clientConfig(config(redis))
                .build();
        return new InjectedResource(client, client);
    }

    private static JedisClientConfig config(RedisCluster redis) {
        return transport(redis)
                .user(redis.user().orElse(null))
                .password(redis.password().orElse(null))
                .build();
    }

    private static JedisClientConfig sentinelConfig(RedisCluster redis) {
        return transport(redis).password(redis.sentinelPassword().orElse(null)).build();
    }

    private static DefaultJedisClientConfig.Builder transport(RedisCluster redis) {
        DefaultJedisClientConfig.Builder config = DefaultJedisClientConfig.builder();
        redis.trustedCertificate()
                .ifPresent(trusted ->
                        config.ssl(true).sslSocketFactory(trusted.sslContext().getSocketFactory()));
        return config;
    }

    private static Set<HostAndPort> addresses(List<ClusterNode> nodes) {
        return nodes.stream().map(ClusterNode::address).map(HostAndPort::from).collect(Collectors.toSet());
    }
}
