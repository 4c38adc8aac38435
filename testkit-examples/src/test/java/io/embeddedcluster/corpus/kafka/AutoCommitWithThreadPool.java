package io.embeddedcluster.corpus.kafka;

import io.embeddedcluster.corpus.Worker;
import java.util.Properties;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;

/**
 * A thread pool does the work while the consumer commits by itself.
 *
 * @see <a href="https://github.com/eclipse-hono/hono/pull/2420">eclipse-hono/hono#2420</a>
 *     The report differs: an event loop, not a thread pool.
 */
class AutoCommitWithThreadPool extends Shipper {

    @Override
    AutoCloseable start(Properties addresses, Consumer<String> shipping) {
        KafkaConsumer<String, String> consumer =
                Clients.ofOrders(addresses, "enable.auto.commit=true", "auto.commit.interval.ms=100");
        ExecutorService pool = Executors.newSingleThreadExecutor();
        return new Worker(
                () -> {
                    for (ConsumerRecord<String, String> order : consumer.poll(Clients.POLL)) {
                        Future<?> done = pool.submit(() -> {
                            work(40);
                            shipping.accept(order.value());
                            return true;
                        });
                        if (!isWrong) {
                            done.get();
                        }
                    }
                },
                consumer,
                pool::shutdown);
    }
}
