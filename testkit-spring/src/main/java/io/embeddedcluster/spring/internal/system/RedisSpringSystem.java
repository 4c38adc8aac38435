package io.embeddedcluster.spring.internal.system;

import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.junit.cluster.ClusterSpec;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.spring.internal.bean.ClusterBeans;
import io.embeddedcluster.spring.internal.bean.SpringSystem;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ConfigurableApplicationContext;

/** Gives an application context Redis servers. */
enum RedisSpringSystem implements SpringSystem<RedisCluster> {
    REDIS;

    @Override
    public void registerBeans(
            ConfigurableApplicationContext context, ClusterSpec<RedisCluster> spec, Supplier<RedisCluster> redis) {
        ClusterBeans.register(context, RedisCluster.class, redis);
        AddressProperties properties = AddressProperties.addTo(context, this);
        // Many applications still read the names of Spring Boot 2.
        for (String prefix : List.of("spring.data.redis.", "spring.redis.")) {
            properties
                    .setHostAndPort(prefix, () -> redis.get().node(1))
                    .replace(
                            prefix + "url",
                            () -> url(
                                    redis.get(),
                                    ClusterBeans.ownProperty(context.getEnvironment(), prefix + "url")
                                            .orElse("")))
                    .replace(prefix + "cluster.nodes", () -> redis.get().addresses())
                    .replace(prefix + "sentinel.nodes", () -> sentinels(redis.get()));
        }
        RedisConnection.typeOfBean()
                .ifPresentOrElse(
                        type -> registerConnection(context, type, redis), () -> setConnection(properties, redis));
    }

    /** Spring Boot 3.0 has no connection details. */
    private static void setConnection(AddressProperties properties, Supplier<RedisCluster> redis) {
        Map.of("sentinel.nodes", "redis.sentinels", "sentinel.master", "redis.sentinel.master")
                .forEach((name, key) -> properties.setIfAbsent(
                        "spring.data.redis." + name, () -> direct(redis.get()).get(key)));
        properties.setIfAbsent("spring.data.redis.ssl", () -> refuseTls(redis.get()));
        properties.setIfAbsent(
                "spring.data.redis.cluster.nodes",
                () -> redis.get().isCluster() ? redis.get().addresses() : null);
    }

    private static @Nullable String refuseTls(RedisCluster redis) {
        if (redis.trustedCertificate().isPresent()) {
            throw RedisConnection.tooOldForTls();
        }
        return null;
    }

    private static Map<String, String> direct(RedisCluster redis) {
        return ClusterParts.of(redis).addresses().directProperties(redis);
    }

    /** If the servers need a login, the application keeps the login of its own URL. */
    private static String url(RedisCluster redis, String own) {
        String login = redis.password().isPresent() && own.contains("@")
                ? own.substring(own.indexOf("//") + 2, own.lastIndexOf('@') + 1)
                : "";
        return (redis.trustedCertificate().isPresent() ? "rediss://" : "redis://")
                + login
                + redis.node(1).address();
    }

    /** Without sentinels, a client gets an error from the servers of the test, and does not reach the application's own sentinels. */
    private static String sentinels(RedisCluster redis) {
        return direct(redis).getOrDefault("redis.sentinels", redis.addresses());
    }

    private static <T> void registerConnection(
            ConfigurableApplicationContext context, Class<T> type, Supplier<RedisCluster> redis) {
        ClusterBeans.register(
                context, type, () -> new RedisConnection<>(type).to(redis.get(), context.getEnvironment()));
    }
}
