package io.embeddedcluster.dropin.recipes;

import static io.embeddedcluster.fault.KafkaRequest.PRODUCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.dropin.DropIn;
import io.embeddedcluster.fault.Fault;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;
import org.testcontainers.kafka.KafkaContainer;

// tag::recipe[]
@Testcontainers
class KafkaContainerTest {

    @Container
    static final KafkaContainer KAFKA = new KafkaContainer("apache/kafka:3.9.1");

    @Test
    void orderIsStoredOnceAlthoughItsAnswerIsLost() throws Exception {
        Cluster cluster = DropIn.clusterOf(KAFKA); // added
        Fault lostAnswer =
                cluster.faults().onEveryBroker().request(PRODUCE).once().loseAnswer(); // added

        Map<String, Object> config =
                Map.of("bootstrap.servers", KAFKA.getBootstrapServers(), "enable.idempotence", true);
        try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("orders", "coat")).get();
            RecordMetadata hat =
                    producer.send(new ProducerRecord<>("orders", "hat")).get();

            assertThat(hat.offset()).as("offset of the second order").isEqualTo(1);
        }
        assertThat(lostAnswer.timesFired()).isEqualTo(1); // added
    }
}
// end::recipe[]
