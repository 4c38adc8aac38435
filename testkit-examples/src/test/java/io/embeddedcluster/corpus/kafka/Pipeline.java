package io.embeddedcluster.corpus.kafka;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.corpus.Disguise;
import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.corpus.Worker;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.Properties;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** An application that turns each order into a record of another topic. The test knows no instances, and closes the application itself. */
@EmbeddedCluster(topics = {@Topic(name = "orders"), @Topic(name = "parcels")})
abstract class Pipeline extends Entry {

    abstract Worker start(Properties addresses);

    @ExploreTest
    void eachOrderBecomesAParcel(Cluster cluster, KafkaProducer<String, String> shop) throws Throwable {
        Worker packer = start(cluster.clientProperties());
        try (packer) {
            ORDERS.forEach(order -> shop.send(new ProducerRecord<>("orders", order)));

            Disguise.present()
                    .await(
                            cluster.await(),
                            "all orders are packed",
                            () -> cluster.records("parcels").stream()
                                    .flatMap(parcel -> parcel.valueText().stream())
                                    .toList()
                                    .containsAll(ORDERS));
        }
    }
}
