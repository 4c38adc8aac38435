package io.embeddedcluster.corpus.kafka;

import io.embeddedcluster.corpus.Worker;
import java.util.Properties;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * After a failed transaction, the application goes on with the next records.
 *
 * @see <a href="https://github.com/apache/kafka/pull/7653">apache/kafka#7653</a>
 */
class AbortWithoutRewind extends Pipeline {

    @Override
    Worker start(Properties addresses) {
        KafkaConsumer<String, String> consumer = Clients.ofOrders(addresses);
        Transactions transactions = new Transactions(addresses);
        return new Worker(
                () -> {
                    ConsumerRecords<String, String> orders = consumer.poll(Clients.POLL);
                    boolean isDone = orders.isEmpty()
                            || transactions.commit(producer -> {
                                orders.forEach(order -> producer.send(new ProducerRecord<>("parcels", order.value())));
                                producer.sendOffsetsToTransaction(
                                        Clients.offsetsAfter(orders), consumer.groupMetadata());
                            });
                    if (!isDone && !isWrong) {
                        Clients.rewind(consumer, orders);
                    }
                },
                consumer,
                transactions);
    }
}
