package io.embeddedcluster.spring.internal.system;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.internal.engine.kafka.ClusterPlan;
import io.embeddedcluster.internal.engine.kafka.Registry;
import io.embeddedcluster.internal.junit.cluster.ClusterSpec;
import io.embeddedcluster.junit5.ClusterExtension;
import io.embeddedcluster.junit5.ClusterTemplate;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.internal.KafkaClusterSpec;
import io.embeddedcluster.spring.internal.bean.ClusterBeans;
import io.embeddedcluster.spring.internal.bean.SpringSystem;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;

/** Gives an application context a Kafka cluster. */
enum KafkaSpringSystem implements SpringSystem<Cluster> {
    KAFKA;

    @Override
    public void registerBeans(
            ConfigurableApplicationContext context, ClusterSpec<Cluster> spec, Supplier<Cluster> kafka) {
        ClusterBeans.register(context, Cluster.class, () -> kafka.get());
        // Reference spring#kafka: `@RetryableTopic` | The cluster needs at least as many brokers as the
        // `replicationFactor` of this annotation
        ClusterPlan plan = ((KafkaClusterSpec) spec).plan();
        context.getBeanFactory().addBeanPostProcessor(new ShareFactoryAddresses(kafka));
        if (plan.brokers() > 0) {
            AddressProperties properties = AddressProperties.addTo(context, this);
            setAddresses(properties, () -> kafka.get().bootstrapServers());
            if (plan.registry().isWanted()) {
                setRegistry(properties, kafka);
            }
        }
        // Reference spring#kafka: TLS and logins | They need Spring Boot 3.2 or newer
        if (!plan.access().isOpen()) {
            ConfigurableEnvironment environment = context.getEnvironment();
            ApplicationLogin login = new ApplicationLogin(environment, plan.access());
            login.requireOneCertificate();
            environment.getPropertySources().addFirst(new ClientProperties(login, kafka));
            environment.getPropertySources().addFirst(new SecuredConnection(login, kafka));
            context.getBeanFactory().addBeanPostProcessor(new ClientOverrides(login, kafka));
        } else if (plan.brokers() > 0) {
            KafkaConnection.type().ifPresent(type -> registerConnection(context, type, kafka));
        }
    }

    /** A property of one kind of client has priority over the property of all clients. */
    private static void setAddresses(AddressProperties properties, Supplier<String> servers) {
        for (String client : List.of("", "producer.", "consumer.", "streams.")) {
            properties.set("spring.kafka." + client + "bootstrap-servers", servers);
        }
        for (String client : List.of("", "producer.", "consumer.", "streams.", "admin.")) {
            properties.replace("spring.kafka." + client + "properties.bootstrap.servers", servers);
        }
        properties
                .replace("spring.cloud.stream.kafka.binder.brokers", servers)
                .replace("spring.cloud.stream.kafka.streams.binder.brokers", servers);
    }

    private static void setRegistry(AddressProperties properties, Supplier<Cluster> kafka) {
        String key = Registry.URL;
        Supplier<String> value = () -> kafka.get().clientProperties().getProperty(key);
        for (String client : List.of("", "producer.", "consumer.", "streams.")) {
            properties.set("spring.kafka." + client + "properties." + key, value);
        }
        for (String map : List.of(
                "binder.configuration",
                "binder.producer-properties",
                "binder.consumer-properties",
                "streams.binder.configuration")) {
            properties.replace("spring.cloud.stream.kafka." + map + "." + key, value);
        }
    }

    private static <T> void registerConnection(
            ConfigurableApplicationContext context, Class<T> type, Supplier<Cluster> kafka) {
        ClusterBeans.register(context, type, () -> KafkaConnection.to(kafka.get(), type));
    }

    @Override
    public void requireNoOtherDeclaration(Class<?> testClass) {
        AnnotationSupport.findAnnotatedMethods(testClass, ClusterTemplate.class, HierarchyTraversalMode.TOP_DOWN)
                .forEach(method -> {
                    throw DeclaredClusters.refusal("@ClusterTemplate on " + method, EmbeddedCluster.class);
                });
        AnnotationSupport.findAnnotatedFields(testClass, RegisterExtension.class).stream()
                .filter(field -> field.getType().equals(ClusterExtension.class))
                .forEach(field -> {
                    throw DeclaredClusters.refusal("the ClusterExtension in " + field, EmbeddedCluster.class);
                });
    }
}
