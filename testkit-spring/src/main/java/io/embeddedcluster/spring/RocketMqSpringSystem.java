package io.embeddedcluster.spring;

import io.embeddedcluster.internal.junit.cluster.ClusterSpec;
import io.embeddedcluster.rocketmq.RocketMqCluster;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.PropertySource;

/** Gives an application context a RocketMQ cluster, and gives RocketMQ's starter the address of its name servers. */
enum RocketMqSpringSystem implements SpringSystem<RocketMqCluster> {
    ROCKETMQ;

    static final String NAME_SERVER = "rocketmq.name-server";

    @Override
    public void registerBeans(
            ConfigurableApplicationContext context,
            ClusterSpec<RocketMqCluster> spec,
            Supplier<RocketMqCluster> rocket) {
        ClusterBeans.register(context, RocketMqCluster.class, rocket);
        context.getEnvironment()
                .getPropertySources()
                .addFirst(new PropertySource<>(ClusterBeans.NAME_PREFIX + "rocketMqProperties", rocket) {
                    @Override
                    public @Nullable Object getProperty(String name) {
                        return name.equals(NAME_SERVER) || name.equals("rocketmq.nameServer")
                                ? rocket.get().nameServerAddress()
                                : null;
                    }
                });
        context.getBeanFactory().addBeanPostProcessor(new RocketMqConnection(rocket));
    }
}
