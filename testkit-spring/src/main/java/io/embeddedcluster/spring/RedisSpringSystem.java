package io.embeddedcluster.spring;

import io.embeddedcluster.internal.junit.cluster.ClusterSpec;
import io.embeddedcluster.redis.RedisCluster;
import java.util.function.Supplier;
import org.springframework.context.ConfigurableApplicationContext;

/** Gives an application context Redis servers. */
enum RedisSpringSystem implements SpringSystem<RedisCluster> {
    REDIS;

    @Override
    public void registerBeans(
            ConfigurableApplicationContext context, ClusterSpec<RedisCluster> spec, Supplier<RedisCluster> redis) {
        ClusterBeans.register(context, RedisCluster.class, redis);
        RedisConnection.typeOfBean().ifPresent(type -> registerConnection(context, type, redis));
    }

    private static <T> void registerConnection(
            ConfigurableApplicationContext context, Class<T> type, Supplier<RedisCluster> redis) {
        ClusterBeans.register(
                context, type, () -> new RedisConnection<>(type).to(redis.get(), context.getEnvironment()));
    }
}
