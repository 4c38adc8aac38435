package io.embeddedcluster.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.jms.JmsBroker;
import io.embeddedcluster.jms.JmsCluster;
import io.embeddedcluster.jms.junit.EmbeddedJms;
import io.embeddedcluster.spring.internal.bean.ClusterBeans;
import java.lang.reflect.Proxy;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jms.JmsException;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.connection.CachingConnectionFactory;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

/** Spring JMS finds the cluster of the test with both clients, whatever the properties of the application say. */
@Tag("comparison")
@DirtiesContext
class SpringJmsTest {

    /** Spring Boot prefers the client of ActiveMQ if it has both clients. The name of its configuration differs between the versions. */
    static final String WITH_ARTEMIS =
            "spring.autoconfigure.exclude=org.springframework.boot.autoconfigure.jms.activemq.ActiveMQAutoConfiguration,"
                    + "org.springframework.boot.activemq.autoconfigure.ActiveMQAutoConfiguration";

    @EnableAutoConfiguration
    static class Shipper {
        final Set<String> shipped = ConcurrentHashMap.newKeySet();

        @JmsListener(destination = "orders")
        void ship(String order) {
            shipped.add(order);
        }
    }

    abstract static class Shipping {
        @Autowired
        JmsTemplate template;

        @Autowired
        Shipper shipper;

        void requireShips(JmsCluster jms, String order) {
            jms.await().until("the template has sent " + order, () -> sends(order));
            jms.await().until(order + " is shipped", () -> shipper.shipped.contains(order));
        }

        /** Without failover in its URL, the template learns of a lost connection by an exception. */
        private boolean sends(String order) {
            try {
                template.convertAndSend("orders", order);
                return true;
            } catch (JmsException lost) {
                return false;
            }
        }
    }

    abstract static class OnOneBroker extends Shipping {
        @Test
        void applicationUsesTheCluster(JmsCluster jms, @Autowired JmsCluster bean) {
            template.convertAndSend("parcels", "a hat");

            assertThat(jms.messages("parcels")).containsExactly("a hat");
            assertThat(bean).isSameAs(jms);
            requireShips(jms, "a coat");
        }
    }

    abstract static class OnAPair extends Shipping {
        @Test
        void applicationFindsTheOtherBroker(JmsCluster jms) {
            requireShips(jms, "a coat");
            // A call that begins while the client of Artemis handles the loss can wait for its whole callTimeout.
            jms.await()
                    .until(
                            "the listener has committed",
                            () -> jms.messages("orders").isEmpty());
            ClusterNode former = jms.active();

            former.kill();
            assertThat(jms.active()).isNotEqualTo(former);
            requireShips(jms, "a hat");
        }
    }

    @Nested
    @SpringBootTest(
            classes = Shipper.class,
            properties = {
                WITH_ARTEMIS,
                "spring.artemis.mode=embedded",
                "spring.artemis.user=shop",
                "spring.artemis.password=secret"
            })
    @EmbeddedJms
    class ArtemisInsteadOfAnEmbeddedBroker extends OnOneBroker {}

    @Nested
    @SpringBootTest(
            classes = Shipper.class,
            properties = {"spring.activemq.brokerUrl=ssl://127.0.0.1:0?verifyHostName=false&jms.useAsyncSend=true"})
    @EmbeddedJms(broker = JmsBroker.CLASSIC)
    @Tag("versions")
    class ClassicWithTheUrlOfProduction extends Shipping {
        @Test
        void applicationKeepsItsOptions(JmsCluster jms) {
            assertThat(((CachingConnectionFactory) template.getConnectionFactory()).getTargetConnectionFactory())
                    .isInstanceOfSatisfying(
                            ActiveMQConnectionFactory.class,
                            factory -> assertThat(factory.isUseAsyncSend()).isTrue());
            requireShips(jms, "a coat");
        }
    }

    @Nested
    @SpringBootTest(classes = Shipper.class)
    @EmbeddedJms
    class ClientOfActiveMqOnArtemis extends OnOneBroker {}

    @Nested
    @SpringBootTest(classes = Shipper.class, properties = WITH_ARTEMIS)
    @EmbeddedJms(nodes = 2)
    class PairOfArtemis extends OnAPair {}

    @Nested
    @SpringBootTest(classes = Shipper.class)
    @EmbeddedJms(broker = JmsBroker.CLASSIC, nodes = 2)
    class PairOfClassic extends OnAPair {}

    @Test
    void clientOfArtemisIsRefusedOnClassic() {
        assertThat(RabbitContextsTest.failuresOf(WrongClientTestCase.class))
                .singleElement()
                .asString()
                .contains("the client of Artemis", "expected: broker = ARTEMIS, or spring-boot-starter-activemq");
    }

    @SpringBootTest(classes = Shipper.class, properties = WITH_ARTEMIS)
    @EmbeddedJms(broker = JmsBroker.CLASSIC)
    static class WrongClientTestCase {
        @Test
        void doesNotRun() {
            throw new AssertionError("the context has started");
        }
    }

    @Test
    void connectionDetailsOfAnotherServerAreRefused() {
        assertThat(RabbitContextsTest.failuresOf(OtherServerTestCase.class))
                .singleElement()
                .asString()
                .startsWith(
                        "@EmbeddedJms: the bean production has the URL tcp://mq.invalid:61616 (expected: some of [127.0.0.1:");
    }

    /** The context has no client, so nothing connects to the address. */
    @SpringJUnitConfig(classes = Object.class, initializers = OtherServerTestCase.OwnDetails.class)
    @EmbeddedJms(broker = JmsBroker.CLASSIC)
    static class OtherServerTestCase {

        static class OwnDetails implements ApplicationContextInitializer<GenericApplicationContext> {
            @Override
            public void initialize(GenericApplicationContext context) {
                Class<?> type = ClusterBeans.firstType(
                                "org.springframework.boot.activemq.autoconfigure.ActiveMQConnectionDetails",
                                "org.springframework.boot.autoconfigure.jms.activemq.ActiveMQConnectionDetails")
                        .orElseThrow();
                context.registerBean(
                        "production",
                        Object.class,
                        () -> Proxy.newProxyInstance(
                                type.getClassLoader(),
                                new Class<?>[] {type},
                                (proxy, method, arguments) -> method.getReturnType() == String.class
                                        ? "tcp://mq.invalid:61616"
                                        : method.invoke(this, arguments)));
            }
        }

        @Test
        void doesNotRun() {
            throw new AssertionError("the context has started");
        }
    }
}
