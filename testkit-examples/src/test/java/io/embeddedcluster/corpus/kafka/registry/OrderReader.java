package io.embeddedcluster.corpus.kafka.registry;

import io.embeddedcluster.corpus.Worker;
import io.embeddedcluster.corpus.kafka.Clients;
import io.embeddedcluster.support.RegistryDecoder;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.errors.RecordDeserializationException;

/** An entry with a plain consumer, which ships each order and then commits. */
abstract class OrderReader extends SchemaEntry {

    /** {@return the pauses between the attempts of the registry's client} */
    List<Duration> pauses() {
        return RegistryDecoder.USUAL_PAUSES;
    }

    /** {@return whether the consumer gives the record up} Otherwise the next poll tries it again. */
    abstract boolean givesUp(RecordDeserializationException failure);

    /** @param parking gets the place of each record that the consumer gives up */
    final Worker start(Properties addresses, Consumer<String> shipping, Consumer<String> parking) {
        KafkaConsumer<String, String> consumer =
                Clients.member(addresses, new OrderDeserializer(addresses.get("schema.registry.url"), pauses()));
        consumer.subscribe(List.of("orders"));
        return new Worker(() -> shipNext(consumer, shipping, parking), consumer);
    }

    private void shipNext(KafkaConsumer<String, String> consumer, Consumer<String> shipping, Consumer<String> parking)
            throws InterruptedException {
        try {
            ConsumerRecords<String, String> orders = consumer.poll(Clients.POLL);
            orders.forEach(order -> shipping.accept(order.value()));
            Clients.commit(consumer, orders);
        } catch (RecordDeserializationException failure) {
            if (givesUp(failure)) {
                parking.accept(failure.topicPartition() + "@" + failure.offset());
                consumer.seek(failure.topicPartition(), failure.offset() + 1);
                consumer.commitAsync();
            } else {
                work(1_000);
            }
        }
    }
}
