package io.embeddedcluster.spring.internal.system;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.spring.internal.bean.ClusterBeans;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.util.List;
import java.util.Optional;

/**
 * Gives Spring Boot the addresses of the brokers, as a bean of type {@code KafkaConnectionDetails}. Such a bean overrides the application's
 * properties. The type is in a different package since Spring Boot 4, and does not exist in an application without Kafka.
 */
final class KafkaConnection {

    private KafkaConnection() {}

    /** {@return the type of this bean in the application's version of Spring Boot} */
    static Optional<Class<?>> type() {
        return ClusterBeans.firstType(
                "org.springframework.boot.kafka.autoconfigure.KafkaConnectionDetails",
                "org.springframework.boot.autoconfigure.kafka.KafkaConnectionDetails");
    }

    /** {@return such a bean; its only method without a default is {@code List<String> getBootstrapServers()}} */
    static <T> T to(Cluster cluster, Class<T> type) {
        List<String> servers = List.of(cluster.bootstrapServers().split(",", -1));
        return MethodHandleProxies.asInterfaceInstance(type, MethodHandles.constant(List.class, servers));
    }
}
