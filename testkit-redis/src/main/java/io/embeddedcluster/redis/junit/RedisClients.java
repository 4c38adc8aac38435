package io.embeddedcluster.redis.junit;

import io.embeddedcluster.internal.junit.InjectedResource;
import io.embeddedcluster.redis.RedisCluster;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/**
 * Makes the objects that a test can ask for. The clients come from the user's project with its defaults, as in production. The classes of a client
 * are only loaded if a test asks for it, which is why there are lambdas and no method references.
 */
final class RedisClients {

    /** Clients of one server, which would not follow the redirections of a cluster. */
    private static final Map<String, Function<RedisCluster, InjectedResource>> OF_ONE_SERVER = Map.of(
            "redis.clients.jedis.JedisPooled",
            redis -> JedisClients.jedisPooled(redis),
            "redis.clients.jedis.RedisClient",
            redis -> JedisClients.redisClient(redis),
            "io.lettuce.core.RedisClient",
            redis -> LettuceClients.client(redis),
            "io.lettuce.core.api.StatefulRedisConnection",
            redis -> LettuceClients.connection(redis));

    private static final Map<String, Function<RedisCluster, InjectedResource>> OF_A_CLUSTER = Map.of(
            "redis.clients.jedis.JedisCluster",
            redis -> JedisClients.jedisCluster(redis),
            "redis.clients.jedis.RedisClusterClient",
            redis -> JedisClients.redisClusterClient(redis),
            "io.lettuce.core.cluster.RedisClusterClient",
            redis -> LettuceClients.clusterClient(redis),
            "io.lettuce.core.cluster.api.StatefulRedisClusterConnection",
            redis -> LettuceClients.clusterConnection(redis));

    private static final Map<String, Function<RedisCluster, InjectedResource>> OF_SENTINELS = Map.of(
            "redis.clients.jedis.JedisSentinelPool", redis -> JedisClients.sentinelPool(redis),
            "redis.clients.jedis.JedisSentineled", redis -> JedisClients.jedisSentineled(redis),
            "redis.clients.jedis.RedisSentinelClient", redis -> JedisClients.redisSentinelClient(redis),
            "io.lettuce.core.RedisClient", redis -> LettuceClients.client(redis),
            "io.lettuce.core.api.StatefulRedisConnection", redis -> LettuceClients.connection(redis));

    private RedisClients() {}

    static Set<String> typeNames() {
        return Stream.of(
                        Set.of(RedisCluster.class.getName()),
                        OF_ONE_SERVER.keySet(),
                        OF_A_CLUSTER.keySet(),
                        OF_SENTINELS.keySet())
                .flatMap(Set::stream)
                .collect(Collectors.toSet());
    }

    static InjectedResource provide(RedisCluster redis, Class<?> type) {
        if (type == RedisCluster.class) {
            return InjectedResource.lasting(redis);
        }
        Function<RedisCluster, InjectedResource> client = (redis.isCluster()
                        ? OF_A_CLUSTER
                        : redis.sentinels().isEmpty() ? OF_ONE_SERVER : OF_SENTINELS)
                .get(type.getName());
        if (client == null) {
            throw new ExtensionConfigurationException(type.getName() + mismatch(redis, type.getName()));
        }
        return client.apply(redis);
    }

    private static String mismatch(RedisCluster redis, String type) {
        if (!redis.sentinels().isEmpty()) {
            return " does not ask sentinels for the master (expected: one of " + new TreeSet<>(OF_SENTINELS.keySet())
                    + ")";
        }
        if (OF_ONE_SERVER.containsKey(type)) {
            return " talks to one server only (expected: a client for Redis Cluster, or cluster = false)";
        }
        return OF_A_CLUSTER.containsKey(type)
                ? " talks to a Redis Cluster only (expected: a client for one server, or cluster = true)"
                : " needs sentinels (expected: another client, or cluster = false, replicasPerMaster = 2, sentinels = 3)";
    }
}
