package io.embeddedcluster.spring.internal.system;

import io.embeddedcluster.internal.junit.cluster.ClusterSpec;
import io.embeddedcluster.internal.junit.cluster.StoredCluster;
import io.embeddedcluster.spring.internal.bean.ClusterBeans;
import io.embeddedcluster.spring.internal.bean.ContextCluster;
import io.embeddedcluster.spring.internal.bean.SpringSystem;
import io.embeddedcluster.world.RunningCluster;
import java.util.function.LongFunction;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.MergedContextConfiguration;

/**
 * One system that an application context gets.
 *
 * @param spec the cluster as the test describes it
 * @param seeded returns the same spec with the seed of the world, unless the test has chosen a seed
 */
record ContextSystem<C extends RunningCluster>(
        SpringSystem<C> beans, ClusterSpec<C> spec, LongFunction<ClusterSpec<C>> seeded) {

    /** Registers the cluster, which starts when Spring creates its bean. */
    void registerCluster(ConfigurableApplicationContext context, MergedContextConfiguration configuration, long seed) {
        ClusterBeans.register(
                context, beans, () -> new ContextCluster(StoredCluster.start(seeded.apply(seed)), configuration));
    }

    // Reference spring#setup: TLS to Kafka, Redis and RabbitMQ | If the cluster has TLS, the testkit turns TLS on in
    // your application, and makes the application trust the certificates of the nodes
    /** Registers the beans through which the application and its tests use the cluster. */
    void registerBeans(ConfigurableApplicationContext context) {
        context.getEnvironment()
                .getPropertySources()
                .addLast(new Placeholders(beans, () -> stored(context).cluster()));
        beans.registerBeans(context, spec, () -> stored(context).cluster());
    }

    StoredCluster<C> stored(ConfigurableApplicationContext context) {
        return ClusterBeans.require(context, beans);
    }
}
