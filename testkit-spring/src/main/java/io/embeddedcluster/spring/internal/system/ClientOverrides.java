package io.embeddedcluster.spring.internal.system;

import io.embeddedcluster.Cluster;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;

/**
 * Changes Spring Boot's {@code KafkaProperties} after they are bound. The settings of one kind of client have priority over the properties
 * that the testkit adds, and a property source cannot remove a setting, such as the certificates of production in PEM format.
 */
record ClientOverrides(ApplicationLogin login, Supplier<Cluster> kafka) implements BeanPostProcessor {

    private static final List<String> CLIENTS = List.of("", "producer.", "consumer.", "admin.", "streams.");
    private static final List<String> OF_TRUST =
            List.of("trustStoreCertificates", "trustStoreLocation", "trustStorePassword", "trustStoreType");
    private static final List<String> OF_KEY = List.of(
            "keyPassword",
            "keyStoreCertificateChain",
            "keyStoreKey",
            "keyStoreLocation",
            "keyStorePassword",
            "keyStoreType");

    @Override
    public Object postProcessAfterInitialization(Object bean, String beanName) {
        if (bean.getClass().getName().matches("org\\.springframework\\.boot\\..*\\.KafkaProperties")) {
            BeanWrapper properties = PropertyAccessorFactory.forBeanPropertyAccess(bean);
            CLIENTS.forEach(client -> replace(properties, client));
        }
        return bean;
    }

    private void replace(BeanWrapper properties, String client) {
        Stream.concat(OF_TRUST.stream(), login.isAlwaysKept() ? Stream.empty() : OF_KEY.stream())
                .forEach(name -> properties.setPropertyValue(client + "ssl." + name, null));
        Map<String, String> own = settings(properties, client);
        own.keySet().removeIf(login::replaces);
        Properties ofCluster = kafka.get().clientProperties();
        login.access().settingNames().stream()
                .filter(name -> login.replaces(name) && ofCluster.containsKey(name))
                .forEach(name -> own.put(name, ofCluster.getProperty(name)));
    }

    @SuppressWarnings("unchecked") // Spring Boot declares this type
    private static Map<String, String> settings(BeanWrapper properties, String client) {
        return (Map<String, String>) Objects.requireNonNull(properties.getPropertyValue(client + "properties"));
    }
}
