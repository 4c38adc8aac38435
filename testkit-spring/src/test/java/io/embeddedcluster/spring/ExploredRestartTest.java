package io.embeddedcluster.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.jms.junit.EmbeddedJms;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import io.embeddedcluster.rabbitmq.junit.RabbitQueue;
import io.embeddedcluster.redis.junit.EmbeddedRedis;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.stream.MapRecord;
import org.springframework.data.redis.connection.stream.StreamOffset;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.stream.StreamMessageListenerContainer;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.test.context.TestPropertySource;

/** An exploration restarts the beans of a context. Only a part that stops before its listener loses an order. */
@Timeout(600)
@Tag("explores")
@Tag("comparison")
@Isolated("an exploration closes contexts in Spring's cache, which all classes of a JVM share")
class ExploredRestartTest {

    private static final String EARLY = "store.phase=" + Integer.MAX_VALUE;

    private static String summary(Class<?> testCase) {
        return OneFault.summaryWithout("second-replica", testCase);
    }

    @ParameterizedTest
    @ValueSource(classes = {KafkaTestCase.class, RabbitTestCase.class, JmsTestCase.class, RedisTestCase.class})
    void rightOrderSurvivesTheRestart(Class<?> testCase) {
        assertThat(summary(testCase))
                .contains(" 0 with a bug, ", "passed: restart-context")
                .doesNotContain("no result", "Not judged");
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                EarlyKafkaTestCase.class,
                EarlyRabbitTestCase.class,
                EarlyJmsTestCase.class,
                EarlyRedisTestCase.class
            })
    void partThatStopsBeforeItsListenerIsFound(Class<?> testCase) {
        assertThat(summary(testCase)).containsPattern("  Fault  .*stopped in their order");
    }

    @Test
    void beanThatWorksOnlyAfterItsFirstStartIsNotBlamed() {
        assertThat(summary(OneStartTestCase.class))
                .contains(" 0 with a bug, ", "The test also fails if its beans stop and start before it");
    }

    /** Ignores each order while it is stopped. */
    static class Store implements SmartLifecycle {
        final Queue<String> orders = new ConcurrentLinkedQueue<>();
        private volatile boolean isOpen;

        @Value("${store.phase:1}")
        int phase;

        void add(String order) {
            if (isOpen) {
                orders.add(order);
            }
        }

        @Override
        public int getPhase() {
            return phase;
        }

        @Override
        public void start() {
            isOpen = true;
        }

        @Override
        public void stop() {
            isOpen = false;
        }

        @Override
        public boolean isRunning() {
            return isOpen;
        }
    }

    /** This store is correct, because production never starts it again. */
    static class OneStartStore extends Store {
        private final ExecutorService writer = Executors.newSingleThreadExecutor();

        @Override
        void add(String order) {
            if (!writer.isShutdown()) {
                writer.execute(() -> orders.add(order));
            }
        }

        @Override
        public void stop() {
            super.stop();
            writer.shutdown();
        }
    }

    @EnableAutoConfiguration
    abstract static class Shipper {
        @Autowired
        Store store;
    }

    abstract static class Ordering {
        private static final List<String> ORDERS = List.of("a coat", "a hat", "a suit", "a tie");

        @Autowired
        Store store;

        abstract void send(String order);

        @BeforeEach
        void forget() {
            store.orders.clear();
        }

        @ExploreTest(seconds = 300)
        void test(World world) {
            ORDERS.forEach(this::send);
            world.await().until("all orders are stored", () -> store.orders.size() >= ORDERS.size());
            assertThat(store.orders).containsExactlyInAnyOrderElementsOf(ORDERS);
        }
    }

    static class KafkaShipper extends Shipper {
        @KafkaListener(id = "shipper", topics = "orders")
        void listen(String order) {
            store.add(order);
        }
    }

    static class SlowKafkaShipper extends Shipper {
        @KafkaListener(id = "shipper", topics = "orders")
        void listen(String order) throws InterruptedException {
            TimeUnit.MILLISECONDS.sleep(500);
            store.add(order);
        }
    }

    @EmbeddedCluster(topics = @Topic(name = "orders"))
    abstract static class KafkaOrdering extends Ordering {
        @Autowired
        KafkaTemplate<String, String> shop;

        @Override
        void send(String order) {
            shop.send("orders", order).join();
        }
    }

    @SpringBootTest(classes = {KafkaShipper.class, Store.class})
    static class KafkaTestCase extends KafkaOrdering {}

    @TestPropertySource(properties = EARLY)
    static class EarlyKafkaTestCase extends KafkaTestCase {}

    /** Each poll has one record, so some orders come after the restart. */
    @SpringBootTest(
            classes = {SlowKafkaShipper.class, OneStartStore.class},
            properties = "spring.kafka.consumer.max-poll-records=1")
    static class OneStartTestCase extends KafkaOrdering {}

    static class RabbitShipper extends Shipper {
        @RabbitListener(queues = "orders")
        void listen(String order) {
            store.add(order);
        }
    }

    @SpringBootTest(classes = {RabbitShipper.class, Store.class})
    @EmbeddedRabbit(nodes = 1, queues = @RabbitQueue(name = "orders"))
    static class RabbitTestCase extends Ordering {
        @Autowired
        RabbitTemplate shop;

        @Override
        void send(String order) {
            shop.convertAndSend("orders", order);
        }
    }

    @TestPropertySource(properties = EARLY)
    static class EarlyRabbitTestCase extends RabbitTestCase {}

    static class JmsShipper extends Shipper {
        @JmsListener(destination = "orders")
        void listen(String order) {
            store.add(order);
        }
    }

    @SpringBootTest(
            classes = {JmsShipper.class, Store.class},
            properties = SpringJmsTest.WITH_ARTEMIS)
    @EmbeddedJms(queues = "orders")
    static class JmsTestCase extends Ordering {
        @Autowired
        JmsTemplate shop;

        @Override
        void send(String order) {
            shop.convertAndSend("orders", order);
        }
    }

    @TestPropertySource(properties = EARLY)
    static class EarlyJmsTestCase extends JmsTestCase {}

    static class RedisShipper extends Shipper {
        @Bean(initMethod = "start")
        StreamMessageListenerContainer<String, MapRecord<String, String, String>> listener(
                RedisConnectionFactory redis) {
            var container = StreamMessageListenerContainer.create(redis);
            container.receive(
                    StreamOffset.fromStart("orders"),
                    entry -> store.add(entry.getValue().get("order")));
            return container;
        }
    }

    @SpringBootTest(classes = {RedisShipper.class, Store.class})
    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class RedisTestCase extends Ordering {
        @Autowired
        StringRedisTemplate shop;

        @Override
        void send(String order) {
            shop.opsForStream().add("orders", Map.of("order", order));
        }
    }

    @TestPropertySource(properties = EARLY)
    static class EarlyRedisTestCase extends RedisTestCase {}
}
