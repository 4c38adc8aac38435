package io.embeddedcluster.recipes;

import static io.embeddedcluster.fault.FaultKind.KILL_LEADER;
import static io.embeddedcluster.fault.FaultKind.LOSE_ANSWERS;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.junit5.ClientConfig;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.world.Storm;
import io.embeddedcluster.world.junit.ChaosTest;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;

@Tag("slow")
// tag::recipe[]
@EmbeddedCluster(
        brokers = 3,
        seed = 42,
        topics = @Topic(name = "orders", partitions = 3, replicationFactor = 3, config = "min.insync.replicas=2"))
class PullRequestTest {

    @ChaosTest(
            runs = 3,
            faults = {KILL_LEADER, LOSE_ANSWERS})
    void eachOrderIsStoredOnce(
            Cluster cluster,
            Storm storm,
            @ClientConfig({"enable.idempotence=true", "request.timeout.ms=1000"})
                    KafkaProducer<String, String> producer)
            throws Exception {
        int sent = 0;
        while (storm.lastsFor(4)) { // until four faults have come and gone
            String order = "order-" + sent++;
            producer.send(new ProducerRecord<>("orders", order, order)).get();
        }

        int stored = cluster.records("orders").size();
        assertThat(stored).as("stored orders").isEqualTo(sent);
    }
}
// end::recipe[]
