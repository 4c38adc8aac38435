package io.embeddedcluster.corpus.kafka;

import io.embeddedcluster.corpus.Worker;
import java.util.Properties;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.TimeoutException;

/**
 * The consumer expects a refused commit, but no outage that outlasts the minute for which a commit waits.
 *
 * @see <a href="https://github.com/apache/kafka/pull/5492">apache/kafka#5492</a>
 */
class CommitTimeoutEndsTheThread extends Shipper {

    @Override
    AutoCloseable start(Properties addresses, Consumer<String> shipping) {
        KafkaConsumer<String, String> consumer = Clients.ofOrders(addresses, "max.poll.records=1");
        return new Worker(
                () -> {
                    for (ConsumerRecord<String, String> order : consumer.poll(Clients.POLL)) {
                        shipping.accept(order.value());
                        commit(consumer);
                    }
                },
                consumer);
    }

    private void commit(KafkaConsumer<String, String> consumer) {
        try {
            consumer.commitSync();
        } catch (CommitFailedException | RebalanceInProgressException lostItsPartitions) {
            // The next poll joins again.
        } catch (TimeoutException noBroker) {
            if (isWrong) {
                throw noBroker;
            }
        }
    }
}
