package io.embeddedcluster.junit5;

import io.embeddedcluster.Broker;
import io.embeddedcluster.Cluster;
import io.embeddedcluster.QuorumNode;
import io.embeddedcluster.fault.kafka.Faults;
import io.embeddedcluster.internal.junit.InjectedResource;
import java.lang.reflect.AnnotatedElement;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * The types that can be injected. Types of clients are listed by name, because a user's project may lack these clients. A provider for a
 * client is only created for a test that uses its type. Then the class is present.
 */
final class ResourceProviders {

    private static final Map<String, Supplier<ResourceProvider>> BY_TYPE_NAME = Map.ofEntries(
            Map.entry(Cluster.class.getName(), () -> ofCluster(cluster -> cluster)),
            Map.entry(Faults.class.getName(), () -> ofCluster(Cluster::faults)),
            Map.entry(Broker.class.getName(), () -> ofCluster(cluster -> only("Broker", cluster.brokers()))),
            Map.entry(QuorumNode.class.getName(), () -> ofCluster(cluster -> only("QuorumNode", cluster.quorum()))),
            Map.entry("org.apache.kafka.clients.producer.KafkaProducer", () -> new KafkaProducerProvider()),
            Map.entry("org.apache.kafka.clients.producer.Producer", () -> new KafkaProducerProvider()),
            Map.entry("org.apache.kafka.clients.consumer.KafkaConsumer", () -> new KafkaConsumerProvider()),
            Map.entry("org.apache.kafka.clients.consumer.Consumer", () -> new KafkaConsumerProvider()),
            Map.entry("org.apache.kafka.clients.consumer.KafkaShareConsumer", () -> new KafkaShareConsumerProvider()),
            Map.entry("org.apache.kafka.clients.consumer.ShareConsumer", () -> new KafkaShareConsumerProvider()),
            Map.entry("org.apache.kafka.clients.admin.Admin", () -> new KafkaAdminProvider()),
            Map.entry("org.apache.kafka.clients.admin.AdminClient", () -> new KafkaAdminProvider()),
            Map.entry("org.apache.zookeeper.ZooKeeper", () -> new ZooKeeperProvider()),
            Map.entry("org.apache.curator.framework.CuratorFramework", () -> new CuratorFrameworkProvider()),
            Map.entry("eu.rekawek.toxiproxy.ToxiproxyClient", () -> new ToxiproxyClientProvider()));

    private ResourceProviders() {}

    static Set<String> typeNames() {
        return BY_TYPE_NAME.keySet();
    }

    /** {@return the provider for one of these types} */
    static ResourceProvider of(Class<?> type) {
        return Objects.requireNonNull(BY_TYPE_NAME.get(type.getName())).get();
    }

    /**
     * Checks that {@link ClientConfig} is used only for clients.
     *
     * @throws ExtensionConfigurationException if it is used for another type
     */
    static void requireClientWhereConfigured(AnnotatedElement place, Class<?> type) {
        if (AnnotationSupport.isAnnotated(place, ClientConfig.class) && !isClient(type.getName())) {
            String clients = BY_TYPE_NAME.keySet().stream()
                    .filter(ResourceProviders::isClient)
                    .sorted()
                    .collect(Collectors.joining(", "));
            throw new ExtensionConfigurationException("@ClientConfig on " + place
                    + ": it is not a client (expected: on a client, one of " + clients + ")");
        }
    }

    /** All injected types are clients, except those of the testkit. */
    private static boolean isClient(String typeName) {
        return BY_TYPE_NAME.containsKey(typeName) && !typeName.startsWith("io.embeddedcluster.");
    }

    private static ResourceProvider ofCluster(Function<Cluster, Object> part) {
        return request -> InjectedResource.lasting(part.apply(request.cluster()));
    }

    private static <T> T only(String what, List<T> all) {
        if (all.size() != 1) {
            throw new ExtensionConfigurationException(what + ": the cluster has " + all.size()
                    + " (expected: 1; otherwise inject Cluster, and get the node from it)");
        }
        return all.get(0);
    }
}
