package io.embeddedcluster.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.MessageProperties;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.rabbitmq.RabbitCluster;
import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import io.embeddedcluster.rabbitmq.junit.RabbitQueue;
import io.embeddedcluster.world.Application;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.amqp.rabbit.listener.RabbitListenerEndpointRegistry;
import org.springframework.amqp.support.AmqpHeaders;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.messaging.handler.annotation.Header;

/** Applications with Spring AMQP as instances that a test kills, and in an exploration. */
@Isolated("an exploration closes contexts in Spring's cache, which all classes of a JVM share")
@Tag("explores")
class RabbitApplicationsTest {

    private static void send(Channel shop, String order) throws IOException {
        shop.basicPublish(
                "", "orders", MessageProperties.PERSISTENT_TEXT_PLAIN, order.getBytes(StandardCharsets.UTF_8));
    }

    @EnableAutoConfiguration
    static class Shipper {
        @Value("#{shipped}")
        private Effects<String> shipped;

        @RabbitListener(queues = "orders")
        void ship(String order) {
            shipped.add(order);
        }
    }

    @Test
    @Tag("slow")
    @EmbeddedRabbit(queues = @RabbitQueue(name = "orders"), history = true)
    void instanceGoesOnAfterItsDeath(World world, RabbitCluster rabbit, Channel shop) throws IOException {
        Effects<String> shipped = world.effects("shipped");
        Application shipper = world.application(
                "shipper",
                1,
                instance -> new SpringApplicationBuilder(Shipper.class)
                        .initializers(
                                context -> context.getBeanFactory().registerSingleton("shipped", shipped.by(instance)))
                        .run("--spring.rabbitmq.addresses="
                                + instance.properties().get("rabbitmq.nodes")));
        send(shop, "a coat");
        world.await().until("the coat is shipped", () -> shipped.count() == 1);

        shipper.instance(1).kill();
        send(shop, "a hat");
        world.await()
                .until(
                        "the hat waits for a consumer",
                        () -> rabbit.queue("orders").consumerCount() == 0
                                && rabbit.messages("orders").contains("a hat"));
        shipper.instance(1).start();

        world.await()
                .until("the queue is empty", () -> rabbit.messages("orders").isEmpty());
        shipped.check().atLeastOnce("orders");

        try (Fault kill = world.faults().at("EFFECT shipped by shipper").inject("kill-instance-before")) {
            send(shop, "a scarf");
            world.await()
                    .until(
                            "the instance has died in its listener, and the JVM lives on",
                            () -> kill.timesFired() == 1
                                    && rabbit.messages("orders").isEmpty());
        }
        shipped.check().atLeastOnce("orders");
    }

    @EnableAutoConfiguration
    static class Mailer {
        private final Set<String> mailed = ConcurrentHashMap.newKeySet();
        private static final AtomicInteger REDELIVERED = new AtomicInteger();

        @RabbitListener(queues = "orders")
        void mail(String order, @Header(AmqpHeaders.REDELIVERED) boolean isRedelivered) {
            mailed.add(order);
            if (isRedelivered) {
                REDELIVERED.incrementAndGet();
            }
        }
    }

    @Nested
    @Tag("comparison")
    @SpringBootTest(classes = Mailer.class, properties = "spring.rabbitmq.listener.simple.auto-startup=false")
    @EmbeddedRabbit(queues = @RabbitQueue(name = "orders"))
    class InAnExploration {

        @BeforeEach
        void order(Channel shop) throws Exception {
            shop.confirmSelect();
            send(shop, "a coat");
            shop.waitForConfirmsOrDie(30_000);
        }

        @ExploreTest
        void listenerGetsTheOrder(
                RabbitCluster rabbit, @Autowired Mailer mailer, @Autowired RabbitListenerEndpointRegistry listeners) {
            listeners.start();

            rabbit.await()
                    .atMost(Duration.ofSeconds(30))
                    .until(
                            "the order is done",
                            () -> mailer.mailed.contains("a coat")
                                    && rabbit.messages("orders").isEmpty());
        }

        @AfterAll
        static void faultsHaveReachedTheListener() {
            assertThat(Mailer.REDELIVERED).hasPositiveValue();
        }
    }
}
