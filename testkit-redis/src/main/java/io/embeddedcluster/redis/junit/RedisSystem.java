package io.embeddedcluster.redis.junit;

import io.embeddedcluster.internal.junit.ClusterDefaults;
import io.embeddedcluster.internal.junit.ClusterOwner;
import io.embeddedcluster.internal.junit.ClusterSystem;
import io.embeddedcluster.internal.junit.ConfigurationParameters;
import io.embeddedcluster.internal.junit.InjectedResource;
import io.embeddedcluster.internal.junit.InjectionPoint;
import io.embeddedcluster.internal.junit.Scope;
import io.embeddedcluster.internal.junit.cluster.ClusterSpec;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.redis.internal.junit.RedisClusterOwner;
import io.embeddedcluster.redis.internal.junit.RedisSpec;
import java.lang.annotation.Annotation;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Describes Redis to {@code internal.junit}, which is the part of the extension for every system. */
final class RedisSystem implements ClusterSystem<EmbeddedRedis, RedisCluster> {

    private static final List<RedisClusterOwner> OWNERS =
            ServiceLoader.load(RedisClusterOwner.class, RedisClusterOwner.class.getClassLoader()).stream()
                    .map(ServiceLoader.Provider::get)
                    .toList();

    @Override
    public Class<EmbeddedRedis> annotation() {
        return EmbeddedRedis.class;
    }

    @Override
    public Class<? extends Annotation> fieldAnnotation() {
        return RedisResource.class;
    }

    @Override
    public Scope scope(EmbeddedRedis annotation) {
        return Scope.valueOf(annotation.scope().name());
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

    @Override
    public Optional<ClusterOwner<RedisCluster>> otherOwner(ExtensionContext test) {
        return OWNERS.stream()
                .filter(owner -> owner.owns(test))
                .<ClusterOwner<RedisCluster>>map(owner -> owner)
                .findFirst();
    }
}
