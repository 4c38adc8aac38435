package io.embeddedcluster.frameworks.testng;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.testng.annotations.AfterMethod;
import org.testng.annotations.BeforeMethod;
import org.testng.annotations.Test;

/** Starts a new cluster for each test. */
public class OrdersOfTestNgTest {

    private Cluster cluster;

    @BeforeMethod
    void startCluster() {
        cluster = Cluster.builder().brokers(3).quorum(3).topic("orders", 1).start();
    }

    @AfterMethod(alwaysRun = true)
    void closeCluster() {
        cluster.close();
    }

    @Test
    public void orderIsPlacedAlthoughTheLeaderIsGone() throws Exception {
        cluster.leaderOf("orders", 0).kill();

        try (KafkaProducer<String, String> shop =
                new KafkaProducer<>(cluster.clientProperties(), new StringSerializer(), new StringSerializer())) {
            shop.send(new ProducerRecord<>("orders", "a coat")).get();
        }

        assertThat(cluster.records("orders")).hasSize(1);
    }
}
