package io.embeddedcluster.spring.internal.system;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.config.ShownConfigs;
import io.embeddedcluster.jms.JmsBroker;
import io.embeddedcluster.jms.JmsCluster;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Refuses an application whose client would not reach the cluster, so that no fault of the test would reach the application. */
record JmsConnection(Supplier<JmsCluster> cluster) implements BeanPostProcessor {

    private static final String OF_BOOT = "org\\.springframework\\.boot\\..*\\.";

    // Reference spring#activemq: Spring Boot's starter for ActiveMQ | Its client works with both brokers of the
    // testkit, Artemis and ActiveMQ Classic. The starter for Artemis works only with Artemis
    @Override
    public Object postProcessAfterInitialization(Object bean, String beanName) {
        if (bean.getClass().getName().matches(OF_BOOT + "ArtemisProperties")
                && cluster.get().broker() != JmsBroker.ARTEMIS) {
            throw new ExtensionConfigurationException(
                    "@EmbeddedJms: the application has the client of Artemis, whose protocol"
                            + " ActiveMQ Classic does not speak (expected: broker = ARTEMIS, or spring-boot-starter-activemq)");
        }
        ClassUtils.getAllInterfacesAsSet(bean).stream()
                .filter(type -> type.getName().matches(OF_BOOT + "(Artemis|ActiveMQ)ConnectionDetails"))
                .forEach(type -> requireOfCluster(
                        String.valueOf(ReflectionUtils.invokeMethod(ClassUtils.getMethod(type, "getBrokerUrl"), bean)),
                        beanName));
        return bean;
    }

    private void requireOfCluster(String url, String beanName) {
        List<String> ofCluster =
                cluster.get().brokers().stream().map(ClusterNode::address).toList();
        if (ofCluster.stream().noneMatch(url::contains)) {
            throw new ExtensionConfigurationException(
                    "@EmbeddedJms: the bean " + beanName + " has the URL " + ShownConfigs.value("url", url)
                            + " (expected: some of " + ofCluster + ", or no connection details of your own)");
        }
    }
}
