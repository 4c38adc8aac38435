package io.embeddedcluster.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.TopicSpec;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.jqwik.FaultPlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.UUID;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

@net.jqwik.api.Tag("slow")
// tag::recipe[]
@EmbeddedCluster(brokers = 3, quorum = 3)
class FaultPlansTest {

    @Property(tries = 5)
    void eachOrderIsStoredOnce(@ForAll FaultPlan plan, Cluster cluster) throws Exception {
        String topic = "orders-" + UUID.randomUUID(); // all tries share the cluster
        cluster.createTopic(TopicSpec.of(topic, 1, 3).withConfig("min.insync.replicas", "2"));
        Properties config = cluster.clientProperties();
        config.setProperty("enable.idempotence", "true");
        config.setProperty("request.timeout.ms", "1000");

        List<String> sent = new ArrayList<>();
        try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
                Fault faults = plan.on(cluster).every(Duration.ofMillis(200)).start()) {
            do {
                String order = "order-" + sent.size();
                producer.send(new ProducerRecord<>(topic, order)).get();
                sent.add(order);
            } while (faults.isActive()); // until the last fault of the plan has ended
        }

        cluster.await().isRecovered();
        List<String> stored = cluster.records(topic).stream()
                .map(each -> each.valueText().orElseThrow())
                .toList();
        assertThat(stored).doesNotHaveDuplicates().isEqualTo(sent);
    }
}
// end::recipe[]
