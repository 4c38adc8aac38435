package io.embeddedcluster.corpus.kafka;

import io.embeddedcluster.corpus.Worker;
import java.util.Properties;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;

/**
 * The consumer does not expect that its commit can be refused.
 *
 * @see <a href="https://github.com/apache/kafka/pull/933">apache/kafka#933</a>
 */
class RefusedCommitEndsTheThread extends Shipper {

    @Override
    AutoCloseable start(Properties addresses, Consumer<String> shipping) {
        KafkaConsumer<String, String> consumer = Clients.ofOrders(addresses, "max.poll.records=3");
        return new Worker(
                () -> {
                    ConsumerRecords<String, String> orders = consumer.poll(Clients.POLL);
                    orders.forEach(order -> shipping.accept(order.value()));
                    if (isWrong && !orders.isEmpty()) {
                        // tag::mistake[]
                        consumer.commitSync();
                        // end::mistake[]
                    } else {
                        Clients.commit(consumer, orders);
                    }
                },
                consumer);
    }
}
