package io.embeddedcluster.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import eu.rekawek.toxiproxy.Proxy;
import eu.rekawek.toxiproxy.ToxiproxyClient;
import eu.rekawek.toxiproxy.model.Toxic;
import eu.rekawek.toxiproxy.model.ToxicDirection;
import io.embeddedcluster.Cluster;
import io.embeddedcluster.junit5.ClientConfig;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.junit.jupiter.api.Test;

// tag::recipe[]
@EmbeddedCluster(topics = @Topic(name = "orders"))
class ToxiproxyTest {

    @Test
    void orderIsStoredOnceAlthoughItsAnswerIsLost(
            Cluster cluster,
            ToxiproxyClient toxiproxy,
            @ClientConfig("enable.idempotence=true") KafkaProducer<String, String> producer)
            throws Exception {
        producer.send(new ProducerRecord<>("orders", "coat")).get();

        Proxy proxy = toxiproxy.getProxy("client-to-broker-1");
        Toxic noAnswers = proxy.toxics().timeout("no-answers", ToxicDirection.DOWNSTREAM, 0);
        Future<RecordMetadata> hat = producer.send(new ProducerRecord<>("orders", "hat"));
        cluster.await()
                .until("the broker has the hat", () -> cluster.records("orders").size() == 2);
        assertThat(hat).isNotDone();

        noAnswers.remove(); // closes the connection, so the producer sends the hat again
        hat.get();
        assertThat(cluster.records("orders"))
                .map(each -> each.valueText().orElseThrow())
                .containsExactly("coat", "hat");
    }
}
// end::recipe[]
