package io.embeddedcluster.corpus.kafka;

import io.embeddedcluster.corpus.Worker;
import java.util.Properties;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;

/**
 * The consumer commits a batch, and then works on it.
 *
 * @see <a href="https://github.com/weiboad/kafka-php/issues/187">weiboad/kafka-php#187</a>
 */
class CommitBeforeWork extends Shipper {

    @Override
    AutoCloseable start(Properties addresses, Consumer<String> shipping) {
        KafkaConsumer<String, String> consumer = Clients.ofOrders(addresses);
        return new Worker(
                () -> {
                    ConsumerRecords<String, String> orders = consumer.poll(Clients.POLL);
                    // tag::mistake[]
                    if (isWrong) {
                        Clients.commit(consumer, orders);
                        orders.forEach(order -> shipping.accept(order.value()));
                    } else {
                        orders.forEach(order -> shipping.accept(order.value()));
                        Clients.commit(consumer, orders);
                    }
                    // end::mistake[]
                },
                consumer);
    }
}
