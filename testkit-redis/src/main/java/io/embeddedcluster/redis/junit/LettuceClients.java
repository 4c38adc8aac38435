package io.embeddedcluster.redis.junit;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.junit.InjectedResource;
import io.embeddedcluster.redis.RedisCluster;
import io.lettuce.core.AbstractRedisClient;
import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SslOptions;
import io.lettuce.core.api.StatefulConnection;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.api.StatefulRedisClusterConnection;
import java.io.File;
import java.util.List;
import java.util.Optional;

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
        RedisClient client =
                RedisClient.create(redis.sentinels().isEmpty() ? uri(redis, redis.node(1)) : sentinelUri(redis));
        trust(redis)
                .ifPresent(options -> client.setOptions(
                        ClientOptions.builder().sslOptions(options).build()));
        return client;
    }

    private static Optional<SslOptions> trust(RedisCluster redis) {
        return redis.trustedCertificate()
                .map(trusted -> SslOptions.builder()
                        .trustManager(new File(trusted.pemPath()))
                        .build());
    }

    private static RedisURI sentinelUri(RedisCluster redis) {
        RedisURI.Builder uri = RedisURI.builder().withSentinelMasterId(redis.sentinelMasterName());
        for (ClusterNode sentinel : redis.sentinels()) {
            RedisURI.Builder own =
                    at(sentinel).withSsl(redis.trustedCertificate().isPresent());
            redis.sentinelPassword().ifPresent(password -> own.withPassword(password.toCharArray()));
            uri.withSentinel(own.build());
        }
        return secured(redis, uri);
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
        RedisClusterClient client = RedisClusterClient.create(addresses);
        trust(redis)
                .ifPresent(options -> client.setOptions(
                        ClusterClientOptions.builder().sslOptions(options).build()));
        return client;
    }

    private static void close(StatefulConnection<?, ?> connection, AbstractRedisClient client) {
        connection.close();
        client.shutdown();
    }

    private static RedisURI uri(RedisCluster redis, ClusterNode node) {
        return secured(redis, at(node));
    }

    private static RedisURI.Builder at(ClusterNode node) {
        return RedisURI.builder(RedisURI.create("redis://" + node.address()));
    }

    private static RedisURI secured(RedisCluster redis, RedisURI.Builder uri) {
        redis.password()
                .map(String::toCharArray)
                .ifPresent(password -> redis.user()
                        .ifPresentOrElse(
                                user -> uri.withAuthentication(user, password), () -> uri.withPassword(password)));
        return uri.withSsl(redis.trustedCertificate().isPresent()).build();
    }
}
