package io.embeddedcluster.spring;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.redis.RedisCluster;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Gives Spring Boot the addresses of the Redis servers, as a bean of type {@code RedisConnectionDetails}. Such a bean overrides the
 * application's properties. The type has another name since Spring Boot 4, and does not exist in an application without Redis.
 *
 * @param type of the bean. Each of its methods has a default; it contains the types {@code Standalone}, {@code Cluster} and {@code Node}
 */
record RedisConnection<T>(Class<T> type) {

    /** {@return the type of this bean in the application's version of Spring Boot} */
    static Optional<Class<?>> typeOfBean() {
        return ClusterBeans.firstType(
                "org.springframework.boot.data.redis.autoconfigure.DataRedisConnectionDetails",
                "org.springframework.boot.autoconfigure.data.redis.RedisConnectionDetails");
    }

    /** @param database the index of the database that the application's own properties select */
    T to(RedisCluster redis, int database) {
        String method = redis.isCluster() ? "getCluster" : "getStandalone";
        Object addresses = redis.isCluster() ? cluster(redis) : standalone(redis.node(1), database);
        Map<String, Object> answers = new HashMap<>(Map.of(method, addresses));
        redis.password().ifPresent(password -> answers.put("getPassword", password));
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, called, arguments) -> answers.containsKey(called.getName())
                        ? answers.get(called.getName())
                        : called.isDefault()
                                ? InvocationHandler.invokeDefault(proxy, called, arguments)
                                : called.invoke(addresses, arguments)));
    }

    /** Its only method without a default is {@code List<Node> getNodes()}. */
    private Object cluster(RedisCluster redis) {
        List<Object> nodes = redis.nodes().stream().map(this::node).toList();
        return MethodHandleProxies.asInterfaceInstance(nested("Cluster"), MethodHandles.constant(List.class, nodes));
    }

    private Object node(ClusterNode node) {
        try {
            return nested("Node").getConstructor(String.class, int.class).newInstance(host(node), port(node));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Spring Boot has another " + type + " than expected", e);
        }
    }

    private Object standalone(ClusterNode node, int database) {
        return ReflectionUtils.invokeMethod(
                ClassUtils.getMethod(nested("Standalone"), "of", String.class, int.class, int.class),
                null,
                host(node),
                port(node),
                database);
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
}
