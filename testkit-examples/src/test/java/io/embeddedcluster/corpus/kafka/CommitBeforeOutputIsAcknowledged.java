package io.embeddedcluster.corpus.kafka;

import io.embeddedcluster.corpus.Worker;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * The application commits its input without looking at the results of its output.
 *
 * @see <a href="https://github.com/argoproj-labs/old-argo-dataflow/issues/494">argoproj-labs/old-argo-dataflow#494</a>
 */
class CommitBeforeOutputIsAcknowledged extends Pipeline {

    @Override
    Worker start(Properties addresses) {
        KafkaConsumer<String, String> consumer = Clients.ofOrders(addresses);
        KafkaProducer<String, String> producer = Clients.producer(addresses);
        return new Worker(
                () -> {
                    ConsumerRecords<String, String> orders = consumer.poll(Clients.POLL);
                    List<Future<?>> sent = new ArrayList<>();
                    orders.forEach(order -> sent.add(producer.send(new ProducerRecord<>("parcels", order.value()))));
                    try {
                        for (Future<?> each : isWrong ? List.<Future<?>>of() : sent) {
                            each.get();
                        }
                        Clients.commit(consumer, orders);
                    } catch (ExecutionException refused) {
                        Clients.rewind(consumer, orders);
                    }
                },
                consumer,
                producer);
    }
}
