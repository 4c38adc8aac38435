package io.embeddedcluster.redis.junit;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.junit.InjectedResource;
import io.embeddedcluster.redis.RedisCluster;
import io.lettuce.core.AbstractRedisClient;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.StatefulConnection;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.api.StatefulRedisClusterConnection;
import java.util.List;

/** Makes clients of Lettuce. Loaded only with Lettuce on the class path. */
final class LettuceClients {

    private LettuceClients() {}

    static InjectedResource client(RedisCluster redis) {
        RedisClient client = single(redis);
        return new InjectedResource(client, client::shutdown);
    }

    static InjectedResource connection(RedisCluster redis) {
        RedisClient client = single(redis);
        StatefulRedisConnection<String, String> connection = client.connect();
        return new InjectedResource(connection, () -> close(connection, client));
    }

    private static RedisClient single(RedisCluster redis) {
        return RedisClient.create(uri(redis, redis.node(1)));
    }

    static InjectedResource clusterClient(RedisCluster redis) {
        RedisClusterClient client = cluster(redis);
        return new InjectedResource(client, client::shutdown);
    }

    static InjectedResource clusterConnection(RedisCluster redis) {
        RedisClusterClient client = cluster(redis);
        StatefulRedisClusterConnection<String, String> connection = client.connect();
        return new InjectedResource(connection, () -> close(connection, client));
    }

    private static RedisClusterClient cluster(RedisCluster redis) {
        List<RedisURI> addresses =
                redis.nodes().stream().map(node -> uri(redis, node)).toList();
        return RedisClusterClient.create(addresses);
    }

    private static void close(StatefulConnection<?, ?> connection, AbstractRedisClient client) {
        connection.close();
        client.shutdown();
    }

    private static RedisURI uri(RedisCluster redis, ClusterNode node) {
        RedisURI.Builder uri = RedisURI.builder(RedisURI.create("redis://" + node.address()));
        redis.password().ifPresent(password -> uri.withPassword(password.toCharArray()));
        return uri.build();
    }
}
