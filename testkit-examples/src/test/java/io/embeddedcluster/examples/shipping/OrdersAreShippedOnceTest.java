package io.embeddedcluster.examples.shipping;

import static io.embeddedcluster.fault.FaultKind.KILL_LEADER;
import static io.embeddedcluster.fault.FaultKind.POWER_LOSS;
import static io.embeddedcluster.fault.FaultKind.RESET;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.redis.junit.EmbeddedRedis;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.Storm;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ChaosTest;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/** One chaos test disturbs Kafka, Redis and the link to a database. */
@Timeout(120)
@SpringBootTest(properties = "spring.config.name=shipping")
@Import(OrdersAreShippedOnceTest.Surroundings.class)
@EmbeddedCluster(brokers = 3, topics = @Topic(name = "orders", partitions = 3, config = "min.insync.replicas=2"))
@EmbeddedRedis(cluster = false, config = "appendonly=yes")
class OrdersAreShippedOnceTest {

    @Autowired
    Database database;

    @ChaosTest(
            runs = 2,
            everyMillis = 100,
            faults = {KILL_LEADER, POWER_LOSS, RESET})
    void eachOrderIsShippedOnce(World world, Storm storm, Cluster kafka, KafkaProducer<String, String> shop)
            throws Exception {
        Effects<String> placed = world.effects("placed");
        Effects<String> shipped = world.effects("shipped");
        List<String> orders = new ArrayList<>();
        while (storm.lastsFor(4)) {
            String order = "order-" + UUID.randomUUID();
            shop.send(new ProducerRecord<>("orders", order, order));
            placed.add(order);
            orders.add(order);
            Thread.sleep(orders.size()); // ever slower, so that a long storm leaves no long backlog
        }
        orders.forEach(order -> shop.send(new ProducerRecord<>("orders", order, order))); // each customer clicks again
        shop.flush();
        kafka.await().group("shipping").hasNoLag();

        database.takeShipments().forEach(shipped::add);
        shipped.check().happenedOnceFor(placed);
    }

    @TestConfiguration(proxyBeanMethods = false)
    static class Surroundings {

        @Bean
        Database database(@Value("${order.constraint:UNIQUE}") String constraint) throws SQLException {
            return new Database(constraint);
        }

        @Bean
        DataSource dataSource(World world, Database database) {
            return database.through(world.link("db", database.address()).address());
        }
    }
}
