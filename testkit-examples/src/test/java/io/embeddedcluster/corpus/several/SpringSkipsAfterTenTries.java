package io.embeddedcluster.corpus.several;

import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.corpus.redis.Reconnecting;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.redis.junit.EmbeddedRedis;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.function.Consumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.kafka.annotation.KafkaListener;

/**
 * Spring's default error handler skips a record after ten quick tries, which an outage of Redis outlasts.
 *
 * @see <a href="https://github.com/spring-projects/spring-kafka/issues/885">spring-projects/spring-kafka#885</a>
 */
@SpringBootTest(classes = SpringSkipsAfterTenTries.Counter.class, properties = "spring.config.name=shipping")
@EmbeddedCluster(topics = @Topic(name = "orders"))
@EmbeddedRedis(cluster = false, config = "appendonly=yes")
class SpringSkipsAfterTenTries extends Entry {

    @EnableAutoConfiguration
    static class Counter {
        private volatile Reconnecting store;
        private volatile Consumer<String> stored;
        private volatile boolean triesForEver;

        @KafkaListener(id = "counter", topics = "orders")
        void count(String order) throws InterruptedException {
            while (!store.attempt(redis -> redis.sadd("orders", order))) {
                if (!triesForEver) {
                    throw new IllegalStateException("Redis is not there");
                }
            }
            stored.accept(order);
        }
    }

    @ExploreTest
    void eachOrderIsStored(
            @Autowired Counter counter, World world, RedisCluster redis, KafkaProducer<String, String> shop) {
        Effects<String> stored = world.effects("stored");
        try (Reconnecting store = new Reconnecting(redis.addresses())) {
            counter.store = store;
            counter.stored = stored;
            counter.triesForEver = !isWrong;

            ORDERS.forEach(order -> shop.send(new ProducerRecord<>("orders", order)));

            world.await().until("all orders are stored", () -> stored.count() >= ORDERS.size());
            stored.check().atLeastOnce("orders");
        }
    }
}
