package io.embeddedcluster.spring.internal.system;

import io.embeddedcluster.internal.junit.cluster.ClusterSpec;
import io.embeddedcluster.jms.JmsCluster;
import io.embeddedcluster.spring.internal.bean.ClusterBeans;
import io.embeddedcluster.spring.internal.bean.SpringSystem;
import java.util.function.Supplier;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;

/** Gives an application context a cluster of Artemis or of ActiveMQ Classic. */
enum JmsSpringSystem implements SpringSystem<JmsCluster> {
    JMS;

    // Reference spring#activemq: Spring's JMS listener container | After a lost connection, it waits five seconds
    // before it connects again, so your test must wait that long
    @Override
    public void registerBeans(
            ConfigurableApplicationContext context, ClusterSpec<JmsCluster> spec, Supplier<JmsCluster> jms) {
        ClusterBeans.register(context, JmsCluster.class, jms);
        ConfigurableEnvironment environment = context.getEnvironment();
        environment.getPropertySources().addFirst(new JmsProperties(environment, jms));
        context.getBeanFactory().addBeanPostProcessor(new JmsConnection(jms));
    }
}
