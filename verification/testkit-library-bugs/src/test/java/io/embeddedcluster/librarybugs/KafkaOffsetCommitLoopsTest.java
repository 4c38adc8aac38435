package io.embeddedcluster.librarybugs;

import static io.embeddedcluster.fault.KafkaRequest.FIND_COORDINATOR;
import static io.embeddedcluster.fault.KafkaRequest.PRODUCE;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import java.time.Duration;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A record fails while the offsets of its transaction still wait in the producer. The producer keeps these offsets beyond the abort.
 *
 * <p>The broken release then takes the next offsets of another partition for incomplete, and repeats their successful request without end.
 */
@Tag("soak")
@EmbeddedCluster(
        brokers = 2,
        topics = {@Topic(name = "orders", partitions = 2), @Topic(name = "parcels", config = "max.message.bytes=500")})
class KafkaOffsetCommitLoopsTest {

    private static Map<TopicPartition, OffsetAndMetadata> offsetOf(int partition) {
        return Map.of(new TopicPartition("orders", partition), new OffsetAndMetadata(1));
    }

    @Test
    void transactionAfterAnAbortSendsItsOffsets(Cluster cluster, KafkaConsumer<String, String> consumer) {
        Properties settings = cluster.clientProperties();
        settings.putAll(Map.of("transactional.id", "packer", "max.block.ms", "15000"));
        Producer<String, String> packer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        try {
            packer.initTransactions();
            Fault record = cluster.faults().onEveryBroker().request(PRODUCE).hold();
            Fault lookup =
                    cluster.faults().onEveryBroker().request(FIND_COORDINATOR).hold();
            packer.beginTransaction();
            Future<?> refused = packer.send(new ProducerRecord<>("parcels", "too large".repeat(100)));
            cluster.await().until("the record is on its way", () -> record.timesFired() > 0);
            Future<?> offsets = CompletableFuture.runAsync(
                    () -> packer.sendOffsetsToTransaction(offsetOf(0), consumer.groupMetadata()));
            cluster.await().until("the offsets wait for their coordinator", () -> lookup.timesFired() > 0);
            record.close();
            cluster.await().until("the record has failed", refused::isDone);
            lookup.close();
            assertThatThrownBy(offsets::get).hasStackTraceContaining("RecordTooLargeException");
            packer.abortTransaction();

            packer.beginTransaction();
            assertThatNoException()
                    .isThrownBy(() -> packer.sendOffsetsToTransaction(offsetOf(1), consumer.groupMetadata()));
        } finally {
            packer.close(Duration.ZERO);
        }
    }
}
