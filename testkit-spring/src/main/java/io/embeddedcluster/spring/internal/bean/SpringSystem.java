package io.embeddedcluster.spring.internal.bean;

import io.embeddedcluster.internal.junit.cluster.ClusterSpec;
import io.embeddedcluster.world.RunningCluster;
import java.util.function.Supplier;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * What the application context of a test gets for one system, such as Kafka.
 *
 * @param <C> a running cluster
 */
public interface SpringSystem<C extends RunningCluster> {

    /** {@return the name of the system, which the names of its beans contain} */
    String name();

    /**
     * Refuses the ways to declare a cluster that only this system has, and that a Spring test cannot use.
     *
     * @throws org.junit.jupiter.api.extension.ExtensionConfigurationException if the class has such a declaration
     */
    default void requireNoOtherDeclaration(Class<?> testClass) {}

    /**
     * Registers the beans through which the application and its tests use the cluster.
     *
     * @param cluster returns the cluster, and starts it if it does not run yet
     */
    void registerBeans(ConfigurableApplicationContext context, ClusterSpec<C> spec, Supplier<C> cluster);
}
