package io.embeddedcluster.spring.internal.system;

import io.embeddedcluster.internal.junit.cluster.ClusterSpec;
import io.embeddedcluster.rocketmq.RocketMqCluster;
import io.embeddedcluster.spring.internal.bean.ClusterBeans;
import io.embeddedcluster.spring.internal.bean.SpringSystem;
import java.util.function.Supplier;
import org.springframework.context.ConfigurableApplicationContext;

/** Gives an application context a RocketMQ cluster, and gives RocketMQ's starter the address of its name servers. */
enum RocketMqSpringSystem implements SpringSystem<RocketMqCluster> {
    ROCKETMQ;

    // Reference spring#rocketmq: RocketMQ's Spring Boot starter 2.3 | The testkit overwrites `rocketmq.name-server`. It
    // refuses a listener or client bean that names another name server. Leave the `access-key` properties empty,
    // because the testkit's RocketMQ has no ACLs
    static final String NAME_SERVER = "rocketmq.name-server";

    @Override
    public void registerBeans(
            ConfigurableApplicationContext context,
            ClusterSpec<RocketMqCluster> spec,
            Supplier<RocketMqCluster> rocket) {
        ClusterBeans.register(context, RocketMqCluster.class, rocket);
        AddressProperties.addTo(context, this)
                .set(NAME_SERVER, () -> rocket.get().nameServerAddress());
        context.getBeanFactory().addBeanPostProcessor(new RocketMqConnection(rocket));
    }
}
