package io.embeddedcluster.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.CommittedRecord;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

/** {@code records} returns what a {@code read_committed} consumer gets, and {@code allRecords} returns the whole log. */
@EmbeddedCluster(
        brokers = 3,
        topics = {@Topic(name = "orders"), @Topic(name = "bills")})
class ReadCommittedTest {

    private static List<String> values(List<CommittedRecord> records) {
        return records.stream().map(record -> record.valueText().orElseThrow()).toList();
    }

    private static void begin(KafkaProducer<String, String> producer, String topic, String value) {
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(topic, value));
        producer.flush();
    }

    @Test
    void abortedRecordsAndRecordsFromAnOpenTransactionOnAreLeftOut(
            Cluster cluster,
            @ClientConfig("transactional.id=shop") KafkaProducer<String, String> shop,
            KafkaProducer<String, String> plain)
            throws Exception {
        shop.initTransactions();
        begin(shop, "orders", "aborted");
        shop.abortTransaction();
        begin(shop, "orders", "committed");
        shop.commitTransaction();
        begin(shop, "orders", "open");
        plain.send(new ProducerRecord<>("orders", "behind")).get();

        assertThat(values(cluster.records("orders"))).containsExactly("committed");
        assertThat(values(cluster.allRecords("orders"))).containsExactly("aborted", "committed", "open", "behind");

        shop.commitTransaction();
        assertThat(values(cluster.records("orders"))).containsExactly("committed", "open", "behind");
    }

    /** The coordinator answers a commit before it has written the markers. */
    @Test
    void aRecordIsThereAsSoonAsItsCommitHasReturned(
            Cluster cluster, @ClientConfig("transactional.id=billing") KafkaProducer<String, String> billing) {
        billing.initTransactions();
        cluster.faults().lag(cluster.leaderOf("bills", 0), Duration.ofMillis(25));

        for (int count = 1; count <= 3; count++) {
            begin(billing, "bills", "bill " + count);
            billing.commitTransaction();
            assertThat(cluster.records("bills")).hasSize(count);
        }
    }
}
