package io.embeddedcluster.dropin.internal.spring;

import io.embeddedcluster.dropin.internal.served.Settings;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopConfigException;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.util.ReflectionUtils;

/** Gives a {@link ServedBroker} the type {@code EmbeddedKafkaBroker}, which is a class in Spring Kafka 3.0, and an interface in later releases. */
record BrokerProxy(ServedBroker broker) implements MethodInterceptor {

    // Reference drop-in#embeddedkafka: the `EmbeddedKafkaBroker` that your test receives | It has the same class as
    // Spring's own broker, so casts still work
    /** {@return the proxy} It has the class that the test names in a field or a parameter, or else the class of Spring's own broker. */
    EmbeddedKafkaBroker create(Class<?> testClass, boolean usesZooKeeper) {
        Stream<Class<?>> used = Stream.<Class<?>>iterate(testClass, Objects::nonNull, Class::getSuperclass)
                .flatMap(type -> Stream.concat(
                        Stream.of(type.getDeclaredFields()).<Class<?>>map(Field::getType),
                        Stream.<Executable>concat(
                                        Stream.of(type.getDeclaredMethods()), Stream.of(type.getDeclaredConstructors()))
                                .flatMap(code -> Stream.of(code.getParameterTypes()))));
        return used.filter(each -> EmbeddedKafkaBroker.class.isAssignableFrom(each) && !each.isInterface())
                .findFirst()
                .map(this::proxyOf)
                .orElseGet(() -> asOfSpring(usesZooKeeper));
    }

    /** A project can exclude the jars of Kafka's broker, which Spring's classes need. */
    private EmbeddedKafkaBroker asOfSpring(boolean usesZooKeeper) {
        try {
            return proxyOf(Class.forName(
                    "org.springframework.kafka.test.EmbeddedKafka" + (usesZooKeeper ? "ZK" : "Kraft") + "Broker"));
        } catch (ClassNotFoundException | LinkageError | AopConfigException isMissing) {
            return proxyOf(EmbeddedKafkaBroker.class);
        }
    }

    private EmbeddedKafkaBroker proxyOf(Class<?> type) {
        ProxyFactory factory = new ProxyFactory();
        factory.setTargetClass(type);
        factory.setProxyTargetClass(true);
        factory.addAdvice(this);
        return (EmbeddedKafkaBroker) factory.getProxy();
    }

    // Reference drop-in#embeddedkafka: features that the testkit refuses | SASL, TLS, and methods that return objects
    // of a real broker, such as `getKafkaServers()`
    @Override
    public @Nullable Object invoke(MethodInvocation call) {
        Method own = ReflectionUtils.findMethod(
                ServedBroker.class, call.getMethod().getName(), call.getMethod().getParameterTypes());
        if (own == null) {
            throw new UnsupportedOperationException("testkit-drop-in does not serve EmbeddedKafkaBroker."
                    + call.getMethod().getName()
                    + "() (expected: DropIn.clusterOf(broker) for the nodes and their faults, or " + Settings.SWITCH_OFF
                    + ")");
        }
        ReflectionUtils.makeAccessible(own);
        return ReflectionUtils.invokeMethod(own, broker, call.getArguments());
    }
}
