package io.embeddedcluster.corpus.kafka;

import io.embeddedcluster.corpus.Worker;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;

/**
 * At its shutdown, the consumer leaves a batch unfinished, and commits its position.
 *
 * @see <a href="https://github.com/micronaut-projects/micronaut-kafka/issues/607">micronaut-projects/micronaut-kafka#607</a>
 */
class CommitAtShutdown extends Shipper {

    @Override
    AutoCloseable start(Properties addresses, Consumer<String> shipping) {
        KafkaConsumer<String, String> consumer = Clients.ofOrders(addresses);
        AtomicBoolean isClosing = new AtomicBoolean();
        Worker worker = new Worker(
                () -> {
                    ConsumerRecords<String, String> orders = consumer.poll(Clients.POLL);
                    for (ConsumerRecord<String, String> order : orders) {
                        if (isWrong && isClosing.get()) {
                            break;
                        }
                        work(10);
                        shipping.accept(order.value());
                    }
                    Clients.commit(consumer, orders);
                },
                consumer);
        return () -> {
            isClosing.set(true);
            worker.close();
        };
    }
}
