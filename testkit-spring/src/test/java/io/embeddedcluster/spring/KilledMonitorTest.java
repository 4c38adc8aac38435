package io.embeddedcluster.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.world.World;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.test.annotation.DirtiesContext;

/** Each listener container of Spring Kafka has a thread that monitors its consumer. */
@Timeout(120)
@Tag("slow")
@Isolated("the test counts the threads of its JVM")
@DirtiesContext
@SpringBootTest(
        classes = KilledMonitorTest.Shipper.class,
        properties = "spring.kafka.consumer.auto-offset-reset=earliest")
@EmbeddedCluster(topics = {@Topic(name = "orders"), @Topic(name = "parcels")})
class KilledMonitorTest {

    @Test
    void killLeavesNoMonitorBehind(@Autowired Shipper shipper, World world, KafkaProducer<String, String> shop)
            throws Exception {
        long monitorCount = monitorCount();
        Fault kill = world.faults()
                .at("PRODUCE of topic parcels by client producer-#")
                .onCall(1)
                .inject("kill-context-before");

        shop.send(new ProducerRecord<>("orders", "coat")).get();

        world.await().until("the restarted listener has shipped", () -> shipper.threads.size() == 2);
        assertThat(kill.timesFired()).isOne();
        assertThat(monitorCount).isPositive();
        world.await().until("only the new container has a monitor", () -> monitorCount() <= monitorCount);
    }

    private static long monitorCount() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith("ThreadPoolTaskScheduler-"))
                .count();
    }

    @EnableAutoConfiguration
    static class Shipper {
        final Set<Thread> threads = ConcurrentHashMap.newKeySet();

        @Autowired
        KafkaTemplate<String, String> parcels;

        /** The listener outlasts the interrupt, so its container still has an offset to commit. */
        @KafkaListener(id = "shipper", topics = "orders")
        void ship(String order) {
            threads.add(Thread.currentThread());
            try {
                parcels.send("parcels", order).get();
            } catch (InterruptedException | ExecutionException isKilled) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
