package io.embeddedcluster.spring;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.internal.engine.kafka.ClusterPlan;
import io.embeddedcluster.internal.handle.KafkaHandle;
import io.embeddedcluster.internal.junit.cluster.ClusterSpec;
import io.embeddedcluster.junit5.internal.KafkaClusterSpec;
import java.util.function.Supplier;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;

/** Gives an application context a Kafka cluster. */
enum KafkaSpringSystem implements SpringSystem<KafkaHandle> {
    KAFKA;

    @Override
    public void registerBeans(
            ConfigurableApplicationContext context, ClusterSpec<KafkaHandle> spec, Supplier<KafkaHandle> kafka) {
        ClusterBeans.register(context, Cluster.class, () -> kafka.get().cluster());
        ClusterPlan plan = ((KafkaClusterSpec) spec).plan();
        if (!plan.access().isOpen()) {
            ConfigurableEnvironment environment = context.getEnvironment();
            ApplicationLogin login = new ApplicationLogin(environment, plan.access());
            environment.getPropertySources().addFirst(new ClientProperties(login, kafka));
            environment.getPropertySources().addFirst(new SecuredConnection(login, kafka));
            context.getBeanFactory().addBeanPostProcessor(new ClientOverrides(login, kafka));
        } else if (plan.brokers() > 0) {
            KafkaConnection.type().ifPresent(type -> registerConnection(context, type, kafka));
        }
    }

    private static <T> void registerConnection(
            ConfigurableApplicationContext context, Class<T> type, Supplier<KafkaHandle> kafka) {
        ClusterBeans.register(
                context, type, () -> KafkaConnection.to(kafka.get().cluster(), type));
    }
}
