package io.embeddedcluster.spring.internal.system;

import io.embeddedcluster.internal.junit.cluster.ClusterSpec;
import io.embeddedcluster.rabbitmq.RabbitCluster;
import io.embeddedcluster.spring.internal.bean.ClusterBeans;
import io.embeddedcluster.spring.internal.bean.SpringSystem;
import java.util.function.Supplier;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.springframework.context.ConfigurableApplicationContext;

/** Gives an application context a RabbitMQ cluster. */
enum RabbitSpringSystem implements SpringSystem<RabbitCluster> {
    RABBITMQ;

    // Reference spring#rabbitmq: Spring's direct listener container | After a fault, it is slow to recover, because it
    // looks for lost consumers only every ten seconds. Shorten `monitorInterval` and `failedDeclarationRetryInterval`,
    // as [this test](../../testkit-spring/src/test/java/io/embeddedcluster/spring/RabbitNodeLossTest.java) does
    @Override
    public void registerBeans(
            ConfigurableApplicationContext context, ClusterSpec<RabbitCluster> spec, Supplier<RabbitCluster> rabbit) {
        refuseAmqpOnePointZero();
        ClusterBeans.register(context, RabbitCluster.class, rabbit);
        AddressProperties.addTo(context, this)
                .setHostAndPort("spring.rabbitmq.", () -> rabbit.get().node(1))
                .set(RabbitConnection.ADDRESSES, () -> rabbit.get().addresses());
        context.getBeanFactory().addBeanPostProcessor(new RabbitConnection(context.getEnvironment(), rabbit));
    }

    // Reference spring#rabbitmq: Spring Boot 4.2 | Use `spring-boot-starter-rabbitmq`. In this release,
    // `spring-boot-starter-amqp` speaks only AMQP 1.0, which the testkit's RabbitMQ lacks
    /** An application with a client for each protocol can use AMQP 1.0 for another server. */
    private static void refuseAmqpOnePointZero() {
        boolean hasOnePointZero = ClusterBeans.firstType(
                        "org.springframework.amqp.client.AmqpClient",
                        "org.springframework.amqp.rabbitmq.client.RabbitAmqpTemplate")
                .isPresent();
        if (hasOnePointZero && RabbitConnection.detailsType().isEmpty()) {
            throw new ExtensionConfigurationException(
                    "@EmbeddedRabbit: the application speaks AMQP 1.0 (expected: AMQP 0-9-1; from Spring Boot 4.2 on,"
                            + " spring-boot-starter-rabbitmq instead of spring-boot-starter-amqp)");
        }
    }
}
