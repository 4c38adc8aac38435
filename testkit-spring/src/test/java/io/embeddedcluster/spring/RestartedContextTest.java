package io.embeddedcluster.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.world.World;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.TestComponent;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.test.annotation.DirtiesContext;

/** A plain test injects {@code restart-context}. */
@Timeout(120)
@Tag("slow")
class RestartedContextTest {

    private static final String DELIVERY = "FETCH of topic orders by any client";

    @Nested
    @DirtiesContext
    @SpringBootTest(classes = {Shop.class, Parts.class, PartOfTest.class})
    @EmbeddedCluster(topics = @Topic(name = "orders"))
    class WithParts {

        @Test
        void runningBeansOfTheApplicationStopInTheirOrderAroundTheDelivery(
                World world,
                @Autowired Shop shop,
                @Autowired KafkaTemplate<String, String> orders,
                @Autowired KafkaListenerEndpointRegistry listeners) {
            shop.events.clear();
            Fault restart = world.faults().at(DELIVERY).inject("restart-context");

            orders.send("orders", "a coat").join();

            world.await().until("the last bean has started", () -> shop.events.contains("start early"));
            assertThat(shop.events).containsExactly("stop early", "a coat", "stop late", "start late", "start early");
            assertThat(restart.timesFired()).isOne();
            assertThat(listeners.getListenerContainer("shipper").isRunning()).isTrue();
            assertThat(listeners.getListenerContainer("reserve").isRunning()).isFalse();
        }
    }

    @Nested
    @DirtiesContext
    @SpringBootTest(classes = {Shop.class, OneStart.class})
    @EmbeddedCluster(topics = @Topic(name = "orders"))
    class WithABeanThatStartsOnce {

        @Test
        void faultFailsWithTheReason(
                World world, @Autowired Shop shop, @Autowired KafkaTemplate<String, String> orders) {
            Fault restart = world.faults().at(DELIVERY).inject("restart-context");

            orders.send("orders", "a coat").join();
            world.await().until("the bean has stopped", () -> shop.events.contains("stop once"));

            assertThatIllegalStateException()
                    .isThrownBy(restart::close)
                    .withMessageContaining("a bean cannot start again after its stop");
        }
    }

    @Nested
    @DirtiesContext
    @SpringBootTest(classes = {Shop.class, Farewell.class})
    @EmbeddedCluster(topics = @Topic(name = "orders"))
    class WithAListenerForTheShutdown {

        @Test
        void faultIsRefused(World world) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> world.faults().at(DELIVERY).inject("restart-context"));
        }
    }

    @EnableAutoConfiguration
    static class Shop {
        final List<String> events = new CopyOnWriteArrayList<>();

        @KafkaListener(id = "shipper", topics = "orders")
        @KafkaListener(id = "reserve", topics = "orders", autoStartup = "false")
        void ship(String order) {
            events.add(order);
        }
    }

    static class Part implements SmartLifecycle {
        final Shop shop;
        private final String name;
        private final int phase;
        private volatile boolean isRunning;

        Part(Shop shop, String name, int phase) {
            this.shop = shop;
            this.name = name;
            this.phase = phase;
        }

        @Override
        public int getPhase() {
            return phase;
        }

        @Override
        public boolean isAutoStartup() {
            return !name.equals("manual");
        }

        @Override
        public void start() {
            isRunning = true;
            shop.events.add("start " + name);
        }

        @Override
        public void stop() {
            isRunning = false;
            shop.events.add("stop " + name);
        }

        @Override
        public boolean isRunning() {
            return isRunning;
        }
    }

    static class Parts {
        @Bean
        Part late(Shop shop) {
            return new Part(shop, "late", 0);
        }

        @Bean
        Part early(Shop shop) {
            return new Part(shop, "early", SmartLifecycle.DEFAULT_PHASE);
        }

        @Bean
        Part manual(Shop shop) {
            return new Part(shop, "manual", 0);
        }
    }

    @TestComponent
    static class PartOfTest extends Part {
        PartOfTest(Shop shop) {
            super(shop, "of the test", 0);
        }
    }

    static class OneStart extends Part {
        OneStart(Shop shop) {
            super(shop, "once", 0);
        }

        @Override
        public void start() {
            if (shop.events.contains("start once")) {
                throw new IllegalThreadStateException();
            }
            super.start();
        }
    }

    /** Such a listener can put the shutdown into the right order. */
    static class Farewell {
        @Autowired
        KafkaListenerEndpointRegistry listeners;

        @EventListener(ContextClosedEvent.class)
        void stopListeners() {
            listeners.stop();
        }
    }
}
