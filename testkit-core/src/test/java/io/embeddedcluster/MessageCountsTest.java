package io.embeddedcluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.catalog.MessageCounts;
import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.catalog.ServerData;
import io.embeddedcluster.internal.fault.ClusterParts;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

/** The numbers by which an exploration compares its runs. */
class MessageCountsTest {

    @Test
    void countsNeitherAbortedRecordsNorMarkersNorInternalTopics() {
        try (Cluster cluster =
                Cluster.builder().topic(TopicSpec.of("orders", 1, 1)).start()) {
            ServerData data = ClusterParts.of(cluster).data();
            Properties properties = cluster.clientProperties();
            properties.put("transactional.id", "shop");
            properties.put("group.id", "shipping");
            try (var shop = new KafkaProducer<>(properties, new StringSerializer(), new StringSerializer());
                    var shipper = new KafkaConsumer<>(properties, new StringDeserializer(), new StringDeserializer())) {
                shop.initTransactions();
                shop.beginTransaction();
                shop.send(new ProducerRecord<>("orders", "cancelled"));
                shop.flush();
                shop.abortTransaction();
                shop.beginTransaction();
                shop.send(new ProducerRecord<>("orders", "a coat"));
                shop.send(new ProducerRecord<>("orders", "a hat"));
                shop.commitTransaction();
                cluster.await()
                        .until(
                                "the topic has two records",
                                () -> data.messageCounts()
                                        .equals(Map.of(Place.topic("orders"), new MessageCounts(2, 0))));

                shipper.commitSync(Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(3)));
            }

            assertThat(data.messageCounts()).isEqualTo(Map.of(Place.topic("orders"), new MessageCounts(2, 1)));
            cluster.brokers().forEach(Broker::kill);
            assertThat(data.messageCounts()).isEmpty();
        }
    }

    @Test
    void groupThatHasLostItsLastMemberIsNamed() {
        try (Cluster cluster =
                Cluster.builder().topic(TopicSpec.of("orders", 1, 1)).start()) {
            ServerData data = ClusterParts.of(cluster).data();
            Properties properties = cluster.clientProperties();
            properties.put("group.id", "shipping");
            try (var shipper = new KafkaConsumer<>(properties, new StringDeserializer(), new StringDeserializer())) {
                shipper.commitSync(Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(0)));
                assertThat(data.factsForCauses()).isEmpty();
                shipper.subscribe(List.of("orders"));
                cluster.await().until("the shipper has joined", () -> {
                    shipper.poll(Duration.ofMillis(10));
                    return !shipper.assignment().isEmpty();
                });
                assertThat(data.factsForCauses()).isEmpty();
            }

            assertThat(data.factsForCauses()).containsExactly("group shipping has no member any more");
        }
    }
}
