package io.embeddedcluster.spring.internal.system;

import io.embeddedcluster.rocketmq.RocketMqCluster;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Refuses a client or a listener that has other name servers, because no fault of the test would reach it. */
record RocketMqConnection(Supplier<RocketMqCluster> cluster) implements BeanPostProcessor {

    @Override
    public Object postProcessBeforeInitialization(Object bean, String beanName) {
        if (bean.getClass().getName().startsWith("org.apache.rocketmq.")) {
            Stream.of("getNameServer", "getNamesrvAddr")
                    .flatMap(name -> Stream.ofNullable(ClassUtils.getMethodIfAvailable(bean.getClass(), name)))
                    .flatMap(getter -> Stream.ofNullable(ReflectionUtils.invokeMethod(getter, bean)))
                    .filter(address -> !cluster.get().nameServerAddress().contains(address.toString()))
                    .forEach(address -> {
                        throw new ExtensionConfigurationException(
                                "@EmbeddedRocketMq: the bean " + beanName + " has the name server " + address
                                        + " (expected: ${" + RocketMqSpringSystem.NAME_SERVER + "})");
                    });
        }
        return bean;
    }
}
