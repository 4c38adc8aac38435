package io.embeddedcluster.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.rabbitmq.RabbitCluster;
import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import io.embeddedcluster.rabbitmq.junit.RabbitQueue;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.amqp.AmqpAuthenticationException;
import org.springframework.amqp.rabbit.connection.CachingConnectionFactory;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Configuration;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** Spring AMQP finds the cluster of the test, whatever the properties of the application say. */
@Tag("versions")
class SpringRabbitTest {

    /** A port that never answers stands for the server of production. */
    private static ServerSocket adapter;

    @BeforeAll
    static void openProduction() throws IOException {
        adapter = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    }

    @AfterAll
    static void closeProduction() throws IOException {
        adapter.close();
    }

    private static String adapter(String scheme, String virtualHost) {
        return scheme + "://shop:secret@127.0.0.1:" + adapter.getLocalPort() + "/" + virtualHost;
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Orders {}

    private static void assertSends(RabbitTemplate template, RabbitCluster rabbit, String virtualHost) {
        CachingConnectionFactory factory = (CachingConnectionFactory) template.getConnectionFactory();
        assertThat(factory.getHost() + ":" + factory.getPort())
                .isEqualTo(rabbit.node(1).address());

        template.convertAndSend("orders", "a coat");

        rabbit.await()
                .until(
                        "the order has come",
                        () -> rabbit.messages(virtualHost, "orders").contains("a coat"));
    }

    @Nested
    @SpringBootTest(classes = Orders.class)
    @EmbeddedRabbit(
            nodes = 1,
            config = {"default_user=shop", "default_pass=secret"})
    class WithoutTheDeclaredUser {

        @Test
        void applicationIsRefused(@Autowired RabbitTemplate template) {
            assertThatThrownBy(() -> template.receive("orders")).isInstanceOf(AmqpAuthenticationException.class);
        }
    }

    @Nested
    @SpringBootTest(classes = Orders.class)
    @EmbeddedRabbit(nodes = 1, definitions = "definitions.json")
    class WithoutAUserOfTheDefinitions {

        @Test
        void applicationIsRefused(@Autowired RabbitTemplate template) {
            assertThatThrownBy(() -> template.receive("orders")).isInstanceOf(AmqpAuthenticationException.class);
        }
    }

    @Nested
    @SpringBootTest(
            classes = Orders.class,
            properties = {
                "spring.rabbitmq.username=shop",
                "spring.rabbitmq.password=secret",
                "spring.rabbitmq.virtual-host=sales"
            })
    @EmbeddedRabbit(
            queues = @RabbitQueue(name = "orders"),
            config = {"default_user=shop", "default_pass=secret", "default_vhost=sales"})
    class WithTheDeclaredUser {

        @Test
        void applicationLogsInToItsVirtualHost(
                RabbitCluster rabbit, @Autowired RabbitTemplate template, @Autowired RabbitCluster bean) {
            assertSends(template, rabbit, "sales");
            assertThat(bean).isSameAs(rabbit);
        }
    }

    @Nested
    @SpringBootTest(classes = Orders.class, properties = "spring.rabbitmq.ssl.bundle=production")
    @EmbeddedRabbit(nodes = 1, queues = @RabbitQueue(name = "orders"))
    class WithTheTlsOfProduction {

        @DynamicPropertySource
        static void addresses(DynamicPropertyRegistry properties) {
            properties.add("spring.rabbitmq.addresses", () -> adapter("amqps", "sales"));
        }

        @Test
        void applicationUsesTheClusterWithoutTls(RabbitCluster rabbit, @Autowired RabbitTemplate template) {
            assertSends(template, rabbit, "/");
        }
    }

    @Nested
    @SpringBootTest(
            classes = Orders.class,
            properties = {
                "spring.rabbitmq.ssl.key-store=classpath:production.p12",
                "spring.rabbitmq.ssl.trust-store=classpath:production.p12"
            })
    @EmbeddedRabbit(nodes = 1, tls = true, queues = @RabbitQueue(name = "orders"))
    class WithTheTlsOfTheCluster {

        @Test
        void applicationTrustsTheNodes(RabbitCluster rabbit, @Autowired RabbitTemplate template) {
            assertSends(template, rabbit, "/");
        }
    }

    @Nested
    @SpringBootTest(classes = Orders.class)
    @EmbeddedRabbit(nodes = 1, definitions = "definitions.json")
    class WithDefinitions {

        @DynamicPropertySource
        static void addresses(DynamicPropertyRegistry properties) {
            properties.add("spring.rabbitmq.addresses", () -> adapter("amqp", "sales"));
        }

        @Test
        void applicationKeepsItsUserAndLacksItsMissingPermission(
                RabbitCluster rabbit, @Autowired RabbitTemplate template) {
            assertSends(template, rabbit, "sales");

            assertThatThrownBy(() -> template.receive("orders"))
                    .rootCause()
                    .hasMessageContaining("ACCESS_REFUSED")
                    .hasMessageContaining("user 'shop'");
        }
    }
}
