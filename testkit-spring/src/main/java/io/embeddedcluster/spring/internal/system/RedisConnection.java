package io.embeddedcluster.spring.internal.system;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.spring.internal.bean.ClusterBeans;
import io.embeddedcluster.world.TrustedCertificate;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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

    // Reference spring#redis: `spring.data.redis.database` | The testkit does not change this property, so your
    // application uses its usual database number
    // Reference spring#redis: the properties `lettuce.cluster.refresh`, which refresh the topology of a Redis Cluster |
    // Spring Boot 3.5 ignores them unless you also set a property of `spring.data.redis.cluster`, such as
    // `max-redirects`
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
            redis.sentinelPassword()
                    .map(needed -> application.getProperty(PREFIX + "sentinel.password"))
                    .ifPresent(password -> addresses.put("getPassword", password));
        }
        Map<String, Object> details = login(redis, application);
        details.put("get" + kind, answering(nested(kind), addresses));
        // Spring Boot 3.5 asks the addresses for the certificate, and Spring Boot 4 asks the details.
        redis.trustedCertificate()
                .map(this::bundle)
                .ifPresent(bundle -> List.of(addresses, details).forEach(answers -> answers.put(BUNDLE, bundle)));
        return answering(type, details);
    }

    /** If the servers need a login, the application keeps its own, so that a mistake in this login fails the test. */
    private static Map<String, Object> login(RedisCluster redis, Environment application) {
        Map<String, Object> login = new HashMap<>();
        if (redis.password().isPresent()) {
            // Spring Boot prefers the URL, in which a single word is the password.
            Optional<String[]> ofUrl = Optional.ofNullable(application.getProperty(PREFIX + "url"))
                    .map(url ->
                            Objects.toString(URI.create(url).getUserInfo(), "").split(":", 2));
            String user = ofUrl.map(parts -> parts.length > 1 ? parts[0] : "")
                    .orElseGet(() -> application.getProperty(PREFIX + "username", ""));
            String password = ofUrl.map(parts -> parts[parts.length - 1])
                    .orElseGet(() -> application.getProperty(PREFIX + "password", ""));
            login.putAll(Map.of("getUsername", user, "getPassword", password));
            login.values().removeIf(""::equals);
        }
        return login;
    }

    private Object bundle(TrustedCertificate trusted) {
        if (!ClassUtils.hasMethod(type, BUNDLE) && !ClassUtils.hasMethod(nested("Standalone"), BUNDLE)) {
            throw tooOldForTls();
        }
        return Bundles.trusting(trusted);
    }

    // Reference spring#redis: TLS | It needs Spring Boot 3.5 or newer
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
