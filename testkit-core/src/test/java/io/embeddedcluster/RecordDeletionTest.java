package io.embeddedcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DeleteRecordsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** When the request of an administrator to delete records is answered, all replicas have deleted them. */
@Timeout(60)
class RecordDeletionTest {

    private static final TopicPartition PARTITION = new TopicPartition("orders", 0);

    @Test
    void deletedRecordsDoNotReturnWithTheNextLeader() throws Exception {
        try (Cluster cluster = cluster();
                Admin admin = Admin.create(cluster.clientProperties())) {
            produceTen(cluster);
            for (long offset = 1; offset <= 5; offset++) {
                long kept = admin.deleteRecords(Map.of(PARTITION, RecordsToDelete.beforeOffset(offset)))
                        .lowWatermarks()
                        .get(PARTITION)
                        .get(20, TimeUnit.SECONDS)
                        .lowWatermark();
                assertThat(kept).isEqualTo(offset);
            }

            Broker leader = cluster.leaderOf("orders", 0);
            leader.kill();
            cluster.await().leaderOf("orders", 0).isNot(leader);

            assertThat(admin.listOffsets(Map.of(PARTITION, OffsetSpec.earliest()))
                            .partitionResult(PARTITION)
                            .get(20, TimeUnit.SECONDS)
                            .offset())
                    .isEqualTo(5);
        }
    }

    @Test
    void recordsOfTheClusterBeginWithinABatch() throws Exception {
        try (Cluster cluster = cluster();
                Admin admin = Admin.create(cluster.clientProperties())) {
            Properties oneBatch = cluster.clientProperties();
            oneBatch.setProperty("linger.ms", "10000");
            try (KafkaProducer<String, String> producer =
                    new KafkaProducer<>(oneBatch, new StringSerializer(), new StringSerializer())) {
                List.of("a", "b", "c").forEach(value -> producer.send(new ProducerRecord<>("orders", value)));
            }

            admin.deleteRecords(Map.of(PARTITION, RecordsToDelete.beforeOffset(2)))
                    .all()
                    .get(20, TimeUnit.SECONDS);

            assertThat(cluster.records("orders")).map(CommittedRecord::offset).containsExactly(2L);
        }
    }

    @Test
    void aReplicaThatCannotHearOfItKeepsTheDeletionWaiting() throws Exception {
        Properties patient = new Properties();
        try (Cluster cluster = cluster()) {
            patient.putAll(cluster.clientProperties());
            patient.setProperty("retries", "0");
            try (Admin admin = Admin.create(patient)) {
                produceTen(cluster);
                Broker leader = cluster.leaderOf("orders", 0);
                Broker follower = cluster.broker(leader.id() % 3 + 1);
                cluster.faults().split(Set.of(leader), Set.of(follower));

                assertThatThrownBy(() -> admin.deleteRecords(
                                        Map.of(PARTITION, RecordsToDelete.beforeOffset(5)),
                                        new DeleteRecordsOptions().timeoutMs(500))
                                .all()
                                .get(20, TimeUnit.SECONDS))
                        .hasCauseInstanceOf(TimeoutException.class);
            }
        }
    }

    private static Cluster cluster() {
        return Cluster.builder().brokers(3).quorum(1).topic("orders", 1).start();
    }

    private static void produceTen(Cluster cluster) throws Exception {
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(cluster.clientProperties(), new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < 10; i++) {
                producer.send(new ProducerRecord<>("orders", "order " + i)).get(20, TimeUnit.SECONDS);
            }
        }
    }
}
