package io.embeddedcluster.redis.junit;

import io.embeddedcluster.internal.junit.ClusterDefaults;
import io.embeddedcluster.internal.junit.ClusterSystem;
import io.embeddedcluster.internal.junit.ConfigurationParameters;
import io.embeddedcluster.internal.junit.InjectedResource;
import io.embeddedcluster.internal.junit.InjectionPoint;
import io.embeddedcluster.internal.junit.cluster.ClusterSpec;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.world.Lifetime;
import java.util.Set;

/** Describes Redis to {@code internal.junit}, which is the part of the extension for every system. */
final class RedisSystem implements ClusterSystem<EmbeddedRedis, RedisCluster> {

    @Override
    public Class<EmbeddedRedis> annotation() {
        return EmbeddedRedis.class;
    }

    @Override
    public Lifetime lifetime(EmbeddedRedis annotation) {
        return annotation.lifetime();
    }

    @Override
    public ClusterSpec<RedisCluster> spec(EmbeddedRedis annotation, ClusterDefaults defaults) {
        return RedisSpec.of(annotation, defaults);
    }

    @Override
    public Class<?> handleType() {
        return RedisCluster.class;
    }

    @Override
    public ConfigurationParameters parameters() {
        return RedisSpec.PARAMETERS;
    }

    @Override
    public Set<String> injectedTypes() {
        return RedisClients.typeNames();
    }

    @Override
    public InjectedResource provide(RedisCluster redis, InjectionPoint place) {
        return RedisClients.provide(redis, place.type());
    }
}
