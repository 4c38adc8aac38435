package io.embeddedcluster.corpus.kafka;

import io.embeddedcluster.corpus.Worker;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Properties;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;

/**
 * When the consumer loses its partitions, it commits its position and empties its buffer.
 *
 * @see <a href="https://github.com/zio/zio-kafka/issues/469">zio/zio-kafka#469</a>
 *     The report differs: the loss comes from the kept position, not from a commit.
 */
class BufferIsDroppedAtRevocation extends Shipper {

    @Override
    AutoCloseable start(Properties addresses, Consumer<String> shipping) {
        KafkaConsumer<String, String> consumer =
                Clients.member(addresses, "heartbeat.interval.ms=50", "max.poll.records=100");
        Deque<String> buffer = new ArrayDeque<>();
        consumer.subscribe(List.of("orders"), new ConsumerRebalanceListener() {
            @Override
            public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
                if (isWrong) {
                    consumer.commitAsync();
                }
                buffer.clear();
            }

            @Override
            public void onPartitionsAssigned(Collection<TopicPartition> partitions) {}
        });
        return new Worker(
                () -> {
                    consumer.poll(Clients.POLL).forEach(order -> buffer.add(order.value()));
                    if (!buffer.isEmpty()) {
                        shipping.accept(buffer.remove());
                        if (buffer.isEmpty()) {
                            consumer.commitAsync();
                        }
                    }
                },
                consumer);
    }
}
