package io.embeddedcluster.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.Channel;
import io.embeddedcluster.jms.junit.EmbeddedJms;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import io.embeddedcluster.rabbitmq.junit.RabbitQueue;
import io.embeddedcluster.support.Summaries;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import io.embeddedcluster.world.junit.WorldResource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.amqp.support.AmqpHeaders;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.messaging.handler.annotation.Header;

/** An exploration kills the listeners of each system in the middle of their work. Only a listener that confirms too early loses an order. */
@Timeout(600)
@Tag("explores")
@Tag("comparison")
@Isolated("an exploration closes contexts in Spring's cache, which all classes of a JVM share")
class KilledListenersTest {
    private static final String OTHER_FAULTS =
            "lose-,close-,late-,outage,restart-,stall-,member,time-out,block-,cancel-,nack,refuse-,then";

    private static String summary(Class<?> testCase) {
        return Summaries.of(testCase, Map.of("fail", "none", "except", OTHER_FAULTS));
    }

    @ParameterizedTest
    @ValueSource(classes = {KafkaTestCase.class, RabbitTestCase.class, JmsTestCase.class})
    void correctListenerSurvivesEachKill(Class<?> testCase) {
        assertThat(summary(testCase))
                .contains(" 0 with a bug, ")
                .containsPattern("passed: .*kill-context-before")
                .doesNotContain("Not tried at all", "no result");
    }

    @Test
    void earlyAcknowledgementOfRabbitIsFound() {
        assertThat(summary(EarlyRabbitTestCase.class))
                .containsPattern("  Fault  Just after ACK .*the application context were killed");
    }

    abstract static class Shipper {
        final Set<String> shipped = ConcurrentHashMap.newKeySet();

        void ship(String order) throws InterruptedException {
            TimeUnit.MILLISECONDS.sleep(500);
            shipped.add(order);
        }
    }

    abstract static class Ordering {
        private static final List<String> ORDERS = List.of("a coat", "a hat", "a suit", "a tie");

        @Autowired
        Shipper shipper;

        abstract void send(String order);

        @ExploreTest(seconds = 300)
        void test(World world) {
            ORDERS.forEach(this::send);
            world.await().until("all orders are shipped", () -> shipper.shipped.containsAll(ORDERS));
        }
    }

    @EnableAutoConfiguration
    static class KafkaShipper extends Shipper {
        @Autowired
        KafkaTemplate<String, String> parcels;

        @KafkaListener(id = "shipper", topics = "orders", concurrency = "2")
        void listen(String order) throws InterruptedException {
            var unusedResult = parcels.send("parcels", order);
            ship(order);
        }
    }

    @SpringBootTest(classes = KafkaShipper.class, properties = "spring.kafka.producer.transaction-id-prefix=shipper-")
    @EmbeddedCluster(topics = {@Topic(name = "orders", partitions = 2), @Topic(name = "parcels")})
    static class KafkaTestCase extends Ordering {
        @WorldResource
        KafkaProducer<String, String> shop;

        @Override
        void send(String order) {
            var unusedResult = shop.send(new ProducerRecord<>("orders", order, order));
        }
    }

    @EnableAutoConfiguration
    static class RabbitShipper extends Shipper {
        @RabbitListener(queues = "orders")
        void listen(String order) throws InterruptedException {
            ship(order);
        }
    }

    @EnableAutoConfiguration
    static class EarlyRabbitShipper extends Shipper {
        @RabbitListener(queues = "orders", ackMode = "MANUAL")
        void listen(String order, Channel channel, @Header(AmqpHeaders.DELIVERY_TAG) long tag) throws Exception {
            channel.basicAck(tag, false);
            ship(order);
        }
    }

    @SpringBootTest(classes = RabbitShipper.class)
    @EmbeddedRabbit(nodes = 1, queues = @RabbitQueue(name = "orders"))
    static class RabbitTestCase extends Ordering {
        @Autowired
        RabbitTemplate shop;

        @Override
        void send(String order) {
            shop.convertAndSend("orders", order);
        }
    }

    @SpringBootTest(classes = EarlyRabbitShipper.class)
    @EmbeddedRabbit(nodes = 1, queues = @RabbitQueue(name = "orders"))
    static class EarlyRabbitTestCase extends Ordering {
        @Autowired
        RabbitTemplate shop;

        @Override
        void send(String order) {
            shop.convertAndSend("orders", order);
        }
    }

    @EnableAutoConfiguration
    static class JmsShipper extends Shipper {
        @JmsListener(destination = "orders")
        void listen(String order) throws InterruptedException {
            ship(order);
        }
    }

    @SpringBootTest(classes = JmsShipper.class, properties = SpringJmsTest.WITH_ARTEMIS)
    @EmbeddedJms(queues = "orders")
    static class JmsTestCase extends Ordering {
        @Autowired
        JmsTemplate shop;

        @Override
        void send(String order) {
            shop.convertAndSend("orders", order);
        }
    }
}
