package io.embeddedcluster.published.second.orders;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Packs the orders that come in while it is open. */
public final class Warehouse implements AutoCloseable {

    private static final Duration POLL = Duration.ofMillis(100);

    private final KafkaConsumer<String, String> consumer;
    private final List<Integer> packed = new ArrayList<>();

    /** Opens it: {@code bootstrap.servers} is all that the properties must have. */
    public Warehouse(Properties kafka) {
        Properties properties = new Properties();
        properties.putAll(kafka);
        properties.setProperty("isolation.level", "read_committed"); // an order that was called off is none
        consumer = new KafkaConsumer<>(properties, new StringDeserializer(), new StringDeserializer());
        consumer.assign(consumer.partitionsFor(OrderService.TOPIC).stream()
                .map(partition -> new TopicPartition(partition.topic(), partition.partition()))
                .toList());
        consumer.endOffsets(consumer.assignment()).forEach(consumer::seek);
    }

    /** Packs what has come in. {@return the numbers of all orders that are packed by now} */
    public List<Integer> pack() {
        Map<TopicPartition, Long> ends = consumer.endOffsets(consumer.assignment());
        while (ends.entrySet().stream().anyMatch(end -> consumer.position(end.getKey()) < end.getValue())) {
            consumer.poll(POLL).forEach(order -> packed.add(Integer.valueOf(order.value())));
        }
        return List.copyOf(packed);
    }

    @Override
    public void close() {
        consumer.close();
    }
}
