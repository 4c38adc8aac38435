package io.embeddedcluster.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.world.World;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;

/** A plain test injects {@code replace-context}. */
@Timeout(120)
@Tag("slow")
@Isolated("the fault closes a context in Spring's cache, which all classes of a JVM share")
@SpringBootTest(
        classes = ReplacedContextTest.Shipper.class,
        properties = "spring.kafka.consumer.auto-offset-reset=earliest")
@EmbeddedCluster(topics = {@Topic(name = "orders"), @Topic(name = "parcels")})
class ReplacedContextTest {

    @Autowired
    Shipper shipper;

    /** The second repetition needs a whole application again. */
    @RepeatedTest(2)
    void oldApplicationEndsWithItsThreadsAndTheTestGetsTheNewBeans(
            World world, Cluster kafka, KafkaProducer<String, String> shop) {
        Shipper old = shipper;
        Future<?> unusedTask = old.timer.schedule(() -> {}, 1, TimeUnit.DAYS);
        Fault crash =
                world.faults().at("PRODUCE of topic parcels by any client").inject("replace-context");

        shop.send(new ProducerRecord<>("orders", "a coat"));

        world.await().until("the new application has shipped", () -> !shipper.equals(old) && shipper.hasShipped);
        assertThat(crash.timesFired()).isOne();
        assertThat(old.isDestroyed).isTrue();
        assertThat(old.timer.isTerminated()).isTrue();
        assertThat(shipper.isDestroyed).isFalse();
        assertThat(kafka.records("parcels")).isNotEmpty();
    }

    @EnableAutoConfiguration
    static class Shipper implements DisposableBean {
        /** The application forgets to stop this executor. */
        final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

        volatile boolean hasShipped;
        volatile boolean isDestroyed;

        @Autowired
        KafkaTemplate<String, String> parcels;

        @KafkaListener(id = "shipper", topics = "orders")
        void ship(String order) {
            parcels.send("parcels", order).join();
            hasShipped = true;
        }

        @Override
        public void destroy() {
            isDestroyed = true;
        }
    }
}
