package io.embeddedcluster.spring.internal.system;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.rabbitmq.RabbitCluster;
import io.embeddedcluster.rabbitmq.internal.definitions.Accounts;
import io.embeddedcluster.rabbitmq.internal.engine.RabbitEngine;
import io.embeddedcluster.spring.internal.bean.ClusterBeans;
import io.embeddedcluster.world.TrustedCertificate;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.convert.support.DefaultConversionService;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Puts the cluster into Spring Boot's {@code RabbitProperties} after they are bound, and Spring Boot makes its {@code RabbitConnectionDetails} from them.
 * Our own bean of that type would not be enough: the properties can still switch TLS on, and before Spring Boot 3.5 only they can do so.
 */
public record RabbitConnection(ConfigurableEnvironment environment, Supplier<RabbitCluster> cluster)
        implements BeanPostProcessor {
    static final String ADDRESSES = "spring.rabbitmq.addresses";

    private static final String GUEST = "guest";

    private static final Optional<Class<?>> DETAILS = ClusterBeans.firstType(
            "org.springframework.boot.rabbitmq.autoconfigure.RabbitConnectionDetails",
            "org.springframework.boot.amqp.autoconfigure.RabbitConnectionDetails",
            "org.springframework.boot.autoconfigure.amqp.RabbitConnectionDetails");

    /** {@return the type of the connection details in the application's version of Spring Boot} */
    public static Optional<Class<?>> detailsType() {
        return DETAILS;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String beanName) {
        if (bean.getClass().getName().matches("org\\.springframework\\.boot\\..*\\.RabbitProperties")) {
            RabbitCluster rabbit = cluster.get();
            BeanWrapper properties = PropertyAccessorFactory.forBeanPropertyAccess(bean);
            // The addresses are one string in Spring Boot 3.2, and a list in later versions.
            properties.setConversionService(DefaultConversionService.getSharedInstance());
            // The application's own addresses can contain its login, so they must be the last to go.
            ClusterBeans.ownProperty(environment, ADDRESSES, ADDRESSES + "[0]")
                    .ifPresent(own -> properties.setPropertyValue("addresses", own));
            replaceLogin(properties, rabbit);
            replaceTls(properties, rabbit.trustedCertificate());
            replaceAddresses(properties, rabbit);
        } else if (DETAILS.filter(type -> type.isInstance(bean)).isPresent()) {
            requireOfCluster(bean, beanName);
        }
        return bean;
    }

    /** If the test declares users or virtual hosts, the application keeps its own, so that a mistake in its login fails the test. */
    private static void replaceLogin(BeanWrapper properties, RabbitCluster rabbit) {
        Object own = properties.getWrappedInstance();
        Object user = call(own, "determineUsername");
        Object password = call(own, "determinePassword");
        Object virtualHost = Objects.requireNonNullElse(call(own, "determineVirtualHost"), "/");
        if (rabbit.user().equals(GUEST)
                && rabbit.password().equals(GUEST)
                && defined(rabbit, "users").isEmpty()) {
            user = GUEST;
            password = GUEST;
        }
        properties.setPropertyValue("username", user);
        properties.setPropertyValue("password", password);
        // Reference spring#rabbitmq: the virtual host of your application | The testkit sets it to `/`. But if the test
        // declares virtual hosts, in `default_vhost` or in the `definitions`, your application keeps its own value
        boolean hasVirtualHosts =
                !rabbit.virtualHost().equals("/") || !defined(rabbit, "vhosts").isEmpty();
        properties.setPropertyValue("virtualHost", hasVirtualHosts ? virtualHost : "/");
    }

    private static List<String> defined(RabbitCluster rabbit, String list) {
        return ((RabbitEngine) ClusterParts.of(rabbit).engine())
                .plan()
                .definitions()
                .map(json -> Accounts.names(json, list))
                .orElse(List.of());
    }

    private static void replaceTls(BeanWrapper properties, Optional<TrustedCertificate> trusted) {
        Stream.of("ssl.bundle", "ssl.keyStore", "ssl.trustStore")
                .filter(properties::isWritableProperty)
                .forEach(name -> properties.setPropertyValue(name, null));
        properties.setPropertyValue("ssl.enabled", trusted.isPresent());
        trusted.ifPresent(certificate -> {
            properties.setPropertyValue(
                    "ssl.trustStore", Path.of(certificate.path()).toUri().toString());
            properties.setPropertyValue("ssl.trustStorePassword", certificate.password());
            properties.setPropertyValue("ssl.trustStoreType", certificate.type());
        });
    }

    private static void replaceAddresses(BeanWrapper properties, RabbitCluster rabbit) {
        URI first = URI.create("amqp://" + rabbit.node(1).address());
        properties.setPropertyValue("host", first.getHost());
        properties.setPropertyValue("port", first.getPort());
        properties.setPropertyValue("addresses", rabbit.addresses());
    }

    // Reference spring#setup: your own bean of type `RabbitConnectionDetails`, `ArtemisConnectionDetails` or
    // `ActiveMQConnectionDetails` | If the bean names a server other than the testkit's, the context does not start,
    // because no fault would reach the application
    /** With connection details of its own, the application would use another server, and no fault of the test would reach it. */
    private void requireOfCluster(Object details, String beanName) {
        List<String> ofCluster =
                cluster.get().nodes().stream().map(ClusterNode::address).toList();
        for (Object address : (List<?>) Objects.requireNonNull(call(DETAILS.orElseThrow(), details, "getAddresses"))) {
            String text = call(address, "host") + ":" + call(address, "port");
            if (!ofCluster.contains(text)) {
                throw new ExtensionConfigurationException("@EmbeddedRabbit: the bean " + beanName + " has the address "
                        + text + " (expected: some of " + ofCluster + ", or no RabbitConnectionDetails of your own)");
            }
        }
    }

    private static @Nullable Object call(Object target, String getter) {
        return call(target.getClass(), target, getter);
    }

    private static @Nullable Object call(Class<?> type, Object target, String getter) {
        return ReflectionUtils.invokeMethod(ClassUtils.getMethod(type, getter), target);
    }
}
