package io.embeddedcluster.frameworks.rocketmq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.rocketmq.RocketMqCluster;
import io.embeddedcluster.rocketmq.junit.EmbeddedRocketMq;
import io.embeddedcluster.world.Await;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.rocketmq.spring.annotation.RocketMQMessageListener;
import org.apache.rocketmq.spring.core.RocketMQListener;
import org.apache.rocketmq.spring.core.RocketMQTemplate;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.TestContextManager;

@DirtiesContext
@SpringBootTest(
        classes = RocketMqStarterTest.Shop.class,
        properties = {"rocketmq.name-server=127.0.0.1:0", "rocketmq.producer.group=shop"})
@EmbeddedRocketMq(topics = "orders:1", history = true)
class RocketMqStarterTest {

    @EnableAutoConfiguration
    static class Shop {
        @Bean
        Shipper shipper() {
            return new Shipper();
        }
    }

    @RocketMQMessageListener(topic = "orders", consumerGroup = "shipping", maxReconsumeTimes = 1)
    static class Shipper implements RocketMQListener<String> {
        final Set<String> shipped = ConcurrentHashMap.newKeySet();

        @Override
        public void onMessage(String order) {
            if (order.equals("a unicorn")) {
                throw new IllegalArgumentException("sold out");
            }
            shipped.add(order);
        }
    }

    @Test
    void templateAndListenerUseTheCluster(
            RocketMqCluster rocket, @Autowired RocketMQTemplate template, @Autowired Shipper shipper) {
        // A new group begins at the end of a queue that is empty at its first question, so a message could slip
        // through.
        rocket.await()
                .until(
                        "the listener pulls",
                        () -> rocket.history().operations().stream()
                                .anyMatch(each -> each.function().equals("pull")
                                        && each.subject().equals("orders")));
        template.syncSend("orders", "a coat", 30_000);
        template.syncSend("orders", "a unicorn", 30_000);

        // The client leaves out the heartbeat after a rebalance if another heartbeat is on its way. It then reads
        // nothing for 30 s.
        Await patiently = rocket.await().atMost(Duration.ofSeconds(90));
        patiently.until("the coat is shipped", () -> shipper.shipped.contains("a coat"));
        patiently.until(
                "the unicorn is given up", () -> rocket.deadLetters("shipping").contains("a unicorn"));
        assertThat(rocket.check().summary()).startsWith("2 confirmed messages, 0 lost");
    }

    @Test
    void listenerWithAnotherNameServerIsRefused() {
        assertThatThrownBy(() -> new TestContextManager(ElsewhereTestCase.class)
                        .getTestContext()
                        .getApplicationContext())
                .rootCause()
                .hasMessageContaining("has the name server 127.0.0.1:0 (expected: ${rocketmq.name-server})");
    }

    @SpringBootTest(classes = Elsewhere.class)
    @EmbeddedRocketMq
    static class ElsewhereTestCase {}

    @EnableAutoConfiguration
    @RocketMQMessageListener(topic = "orders", consumerGroup = "shipping", nameServer = "127.0.0.1:0")
    static class Elsewhere implements RocketMQListener<String> {
        @Override
        public void onMessage(String order) {}
    }
}
