package io.embeddedcluster.spring;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.redis.internal.engine.ServersEngine;
import io.embeddedcluster.spring.internal.bean.ClusterBeans;
import io.embeddedcluster.world.TrustedCertificate;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.jks.JksSslStoreBundle;
import org.springframework.boot.ssl.jks.JksSslStoreDetails;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * Gives Spring Boot the addresses, the login and the certificate of the Redis servers, as a bean of type {@code RedisConnectionDetails}. Such a bean
 * overrides the application's properties. The type has another name since Spring Boot 4, and does not exist in an application without Redis.
 *
 * @param type of the bean. It contains the types {@code Standalone}, {@code Sentinel}, {@code Cluster} and {@code Node}
 */
record RedisConnection<T>(Class<T> type) {

    private static final String PREFIX = "spring.data.redis.";
    private static final String BUNDLE = "getSslBundle";

    /** {@return the type of this bean in the application's version of Spring Boot} */
    static Optional<Class<?>> typeOfBean() {
        return ClusterBeans.firstType(
                "org.springframework.boot.data.redis.autoconfigure.DataRedisConnectionDetails",
                "org.springframework.boot.autoconfigure.data.redis.RedisConnectionDetails");
    }

    /** @param application has the application's own properties */
    T to(RedisCluster redis, Environment application) {
        String kind = redis.isCluster() ? "Cluster" : redis.sentinels().isEmpty() ? "Standalone" : "Sentinel";
        Map<String, Object> addresses = new HashMap<>(Map.of(
                "getHost", host(redis.node(1)),
                "getPort", port(redis.node(1)),
                "getDatabase", application.getProperty(PREFIX + "database", Integer.class, 0),
                "getNodes",
                        (redis.isCluster() ? redis.servers() : redis.sentinels())
                                .stream().map(this::node).toList()));
        if (!redis.sentinels().isEmpty()) {
            addresses.put("getMaster", redis.sentinelMasterName());
            redis.sentinelPassword().ifPresent(password -> addresses.put("getPassword", password));
        }
        Map<String, Object> details = login(redis, application);
        details.put("get" + kind, answering(nested(kind), addresses));
        // Spring Boot 3.5 asks the addresses for the certificate, and Spring Boot 4 asks the details.
        redis.trustedCertificate()
                .map(this::bundle)
                .ifPresent(bundle -> List.of(addresses, details).forEach(answers -> answers.put(BUNDLE, bundle)));
        return answering(type, details);
    }

    /** The application keeps a user that the test has declared, so that a wrong password or a missing right fails the test. */
    private static Map<String, Object> login(RedisCluster redis, Environment application) {
        String own = application.getProperty(PREFIX + "username", "");
        if (((ServersEngine) ClusterParts.of(redis).engine())
                .plan().logins().stream().anyMatch(login -> login.user().equals(own))) {
            return new HashMap<>(
                    Map.of("getUsername", own, "getPassword", application.getProperty(PREFIX + "password", "")));
        }
        Map<String, Object> login = new HashMap<>();
        redis.user().ifPresent(user -> login.put("getUsername", user));
        redis.password().ifPresent(password -> login.put("getPassword", password));
        return login;
    }

    private Object bundle(TrustedCertificate trusted) {
        if (!ClassUtils.hasMethod(type, BUNDLE) && !ClassUtils.hasMethod(nested("Standalone"), BUNDLE)) {
            throw tooOldForTls();
        }
        return Bundles.trusting(trusted);
    }

    static ExtensionConfigurationException tooOldForTls() {
        return new ExtensionConfigurationException(
                "@EmbeddedRedis: tls = true with an older Spring Boot (expected: Spring Boot 3.5 or newer)");
    }

    /** {@return an object whose getters have these values; any other getter returns null} */
    private static <V> V answering(Class<V> getters, Map<String, Object> values) {
        Object identity = new Object();
        return getters.cast(Proxy.newProxyInstance(
                getters.getClassLoader(),
                new Class<?>[] {getters},
                (proxy, called, arguments) -> called.getDeclaringClass() == Object.class
                        ? called.invoke(identity, arguments)
                        : values.get(called.getName())));
    }

    private Object node(ClusterNode node) {
        try {
            return nested("Node").getConstructor(String.class, int.class).newInstance(host(node), port(node));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Spring Boot has another " + type + " than expected", e);
        }
    }

    private Class<?> nested(String name) {
        return ClassUtils.resolveClassName(type.getName() + "$" + name, type.getClassLoader());
    }

    private static String host(ClusterNode node) {
        return node.address().substring(0, node.address().lastIndexOf(':'));
    }

    private static int port(ClusterNode node) {
        return Integer.parseInt(node.address().substring(node.address().lastIndexOf(':') + 1));
    }

    /** Loaded only with Spring Boot on the class path. */
    private static final class Bundles {

        static Object trusting(TrustedCertificate trusted) {
            return SslBundle.of(new JksSslStoreBundle(
                    null,
                    new JksSslStoreDetails(
                            trusted.type(),
                            null,
                            Path.of(trusted.path()).toUri().toString(),
                            trusted.password())));
        }
    }
}
