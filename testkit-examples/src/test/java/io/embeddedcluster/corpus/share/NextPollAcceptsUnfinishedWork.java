package io.embeddedcluster.corpus.share;

import io.embeddedcluster.corpus.Worker;
import io.embeddedcluster.corpus.kafka.Clients;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;

/**
 * A thread pool still works on the records when the next poll accepts them. The twin waits for the pool before it polls again.
 *
 * @see <a href="https://github.com/GoogleCloudPlatform/pubsub/issues/174">GoogleCloudPlatform/pubsub#174</a>
 *     The report differs: the next poll acknowledges messages of Pub/Sub, and a Kafka producer does the work.
 */
class NextPollAcceptsUnfinishedWork extends ShareShipper {

    @Override
    AutoCloseable start(KafkaShareConsumer<String, String> consumer, Consumer<String> shipping) {
        ExecutorService pool = Executors.newFixedThreadPool(2);
        return new Worker(
                () -> {
                    List<Future<?>> shipments = new ArrayList<>();
                    for (ConsumerRecord<String, String> order : consumer.poll(Clients.POLL)) {
                        shipments.add(pool.submit(() -> {
                            work(60);
                            shipping.accept(order.value());
                            return true;
                        }));
                    }
                    if (!isWrong) {
                        for (Future<?> shipment : shipments) {
                            shipment.get();
                        }
                    }
                },
                consumer,
                pool::shutdown);
    }
}
