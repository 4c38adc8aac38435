package io.embeddedcluster.corpus.several;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.corpus.Worker;
import io.embeddedcluster.corpus.kafka.Clients;
import io.embeddedcluster.corpus.redis.Reconnecting;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.redis.junit.EmbeddedRedis;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import io.lettuce.core.api.StatefulRedisConnection;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * A relay takes a row out of its outbox in Redis before Kafka has acknowledged the record.
 *
 * @see <a href="https://github.com/abpframework/abp/issues/24340">abpframework/abp#24340</a>
 */
@EmbeddedCluster(topics = @Topic(name = "orders"))
@EmbeddedRedis(cluster = false, config = "appendonly=yes")
class OutboxRowIsDeletedBeforeTheSend extends Entry {

    @ExploreTest
    void eachRowIsPublished(World world, Cluster kafka, StatefulRedisConnection<String, String> shop) {
        ORDERS.forEach(order -> shop.sync().rpush("outbox", order));

        world.application("relay", 1, instance -> {
            KafkaProducer<String, String> producer = Clients.producer(instance.properties());
            Reconnecting outbox = new Reconnecting(instance);
            return new Worker(
                    () -> outbox.attempt(redis -> {
                        String row = redis.lindex("outbox", 0);
                        if (row == null) {
                            work(20);
                        } else if (isSent(producer.send(new ProducerRecord<>("orders", row)))) {
                            redis.lrem("outbox", 1, row);
                        }
                    }),
                    producer,
                    outbox);
        });

        world.await()
                .until(
                        "all rows are published",
                        () -> kafka.records("orders").stream()
                                .flatMap(order -> order.valueText().stream())
                                .toList()
                                .containsAll(ORDERS));
    }

    private boolean isSent(Future<?> result) throws InterruptedException {
        try {
            return isWrong || result.get() != null;
        } catch (ExecutionException refused) {
            return false;
        }
    }
}
