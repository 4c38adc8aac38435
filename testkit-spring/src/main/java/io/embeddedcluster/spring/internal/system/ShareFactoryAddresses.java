package io.embeddedcluster.spring.internal.system;

import io.embeddedcluster.Cluster;
import java.util.function.Supplier;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;

/** Gives the factories of share consumers the addresses of the brokers. Spring Boot makes no such factory, so they get no {@link KafkaConnection}. */
record ShareFactoryAddresses(Supplier<Cluster> kafka) implements BeanPostProcessor {
    // Reference spring#kafka: `DefaultShareConsumerFactory` | The testkit gives this factory only the addresses of the
    // brokers. If you need TLS or a login, build the factory from Spring's `KafkaProperties`
    @Override
    public Object postProcessBeforeInitialization(Object bean, String beanName) {
        if (isShareFactory(bean.getClass())) {
            Supplier<String> addresses = () -> kafka.get().bootstrapServers();
            PropertyAccessorFactory.forBeanPropertyAccess(bean).setPropertyValue("bootstrapServersSupplier", addresses);
        }
        return bean;
    }

    private static boolean isShareFactory(Class<?> type) {
        return type.getName().equals("org.springframework.kafka.core.DefaultShareConsumerFactory")
                || (type.getSuperclass() != null && isShareFactory(type.getSuperclass()));
    }
}
