package io.embeddedcluster.spring;

import static io.embeddedcluster.spring.ExploredSharedConnectionTest.summary;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.embeddedcluster.rabbitmq.RabbitCluster;
import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import io.embeddedcluster.rabbitmq.junit.RabbitQueue;
import io.embeddedcluster.world.junit.ExploreTest;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.springframework.amqp.rabbit.connection.ConnectionFactory;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.TestPropertySource;

/** A bean subscribes to its queue while the application context starts. */
@Timeout(300)
@Tag("explores")
@Tag("comparison")
@Isolated
class ExploredContextStartTest {

    @Test
    void contextThatStartsDeafIsFound() {
        assertThat(summary(SilentTestCase.class))
                .contains(
                        "bug: outage [1]",
                        "@TestPropertySource(properties = \"embeddedcluster.fault-at-start=outage at ");
    }

    @Test
    void contextThatFailsToStartIsNoFind() {
        assertThat(summary(LoudTestCase.class))
                .contains(" 0 with a bug, ", "passed with a reported failure: outage", "  passed: late-message");
    }

    @Test
    void propertyRepeatsTheFaultInAPlainTest() {
        EngineTestKit.engine("junit-jupiter")
                .selectors(selectClass(PlainTestCase.class))
                .execute()
                .testEvents()
                .assertStatistics(tests -> tests.succeeded(1));
    }

    @EnableAutoConfiguration
    static class Shipper {

        final AtomicInteger shippedCount = new AtomicInteger();
        private boolean isDeaf;

        @Bean
        SmartInitializingSingleton subscription(ConnectionFactory factory, @Value("${loud}") boolean isLoud) {
            return () -> {
                try {
                    factory.createConnection()
                            .createChannel(false)
                            .basicConsume("orders", true, (tag, order) -> shippedCount.incrementAndGet(), tag -> {});
                } catch (IOException | RuntimeException failed) {
                    isDeaf = true;
                    if (isLoud) {
                        throw new IllegalStateException(failed);
                    }
                }
            };
        }
    }

    @EmbeddedRabbit(nodes = 1, queues = @RabbitQueue(name = "orders"))
    abstract static class Shipping {

        @ExploreTest(except = {"lose-", "long", "of-client", "IDLE"})
        final void test(@Autowired Shipper shipper, @Autowired RabbitTemplate shop, RabbitCluster rabbit) {
            shop.convertAndSend("orders", "a coat");
            rabbit.await().until("the order is shipped", () -> shipper.shippedCount.get() > 0);
        }
    }

    @SpringBootTest(classes = Shipper.class, properties = "loud=false")
    static class SilentTestCase extends Shipping {}

    @SpringBootTest(classes = Shipper.class, properties = "loud=true")
    static class LoudTestCase extends Shipping {}

    /** Computes for longer than the outage, as a cold JVM does. */
    static class SlowBean {
        SlowBean() {
            long endNanos = System.nanoTime() + Duration.ofSeconds(6).toNanos();
            while (System.nanoTime() - endNanos < 0) {
                Thread.onSpinWait();
            }
        }
    }

    @SpringBootTest(
            classes = {SlowBean.class, Shipper.class},
            properties = "loud=false")
    @TestPropertySource(properties = "embeddedcluster.fault-at-start=outage at START, call 1")
    @EmbeddedRabbit(nodes = 1, queues = @RabbitQueue(name = "orders"))
    @DirtiesContext
    static class PlainTestCase {
        @Test
        void test(@Autowired Shipper shipper) {
            assertThat(shipper.isDeaf).isTrue();
        }
    }
}
