package io.embeddedcluster.parity.engine;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.TopicSpec;
import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.junit5.ClientConfig;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.World;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

/** Checks of effects against the topics of real brokers, which record no history. */
@EmbeddedCluster(
        engine = "kafka",
        brokers = 1,
        quorum = 1,
        topics = {@Topic(name = "plain"), @Topic(name = "transactional"), @Topic(name = "shortened")})
class EffectsOnRealKafkaTest {

    private static final String NO_REASON = "this engine records no history that could show the reason";

    @Test
    void missingDoubledAndReorderedEffectsAreFound(World world, KafkaProducer<String, String> producer)
            throws Exception {
        producer.send(new ProducerRecord<>("plain", "anna", "coat")).get();
        producer.send(new ProducerRecord<>("plain", "anna", "hat")).get();
        Effects<String> shipped = world.effects("shipped");

        shipped.add("hat");
        assertThatThrownBy(() -> shipped.check().atLeastOnce("plain"))
                .isInstanceOf(CheckFailedError.class)
                .hasMessageContaining(
                        "\"coat\" was never shipped: the log has it at offset 0 of plain-0; " + NO_REASON);

        shipped.add("coat");
        shipped.check().happenedOnceFor("plain");
        assertThatThrownBy(() -> shipped.check().inOrderPerKey("plain"))
                .hasMessageContainingAll("reordered-effect", NO_REASON);

        shipped.add("coat");
        shipped.check().atLeastOnce("plain");
        assertThatThrownBy(() -> shipped.check().happenedOnceFor("plain"))
                .hasMessageContainingAll("\"coat\" was shipped twice", NO_REASON);
    }

    @Test
    void onlyCommittedRecordsHaveEffects(
            World world, @ClientConfig("transactional.id=shop") KafkaProducer<String, String> producer)
            throws Exception {
        Effects<String> billed = world.effects("billed");
        producer.initTransactions();
        producer.beginTransaction();
        producer.send(new ProducerRecord<>("transactional", "hat")).get();
        producer.abortTransaction();
        producer.beginTransaction();
        producer.send(new ProducerRecord<>("transactional", "coat")).get();
        producer.commitTransaction();

        assertThatThrownBy(() -> billed.check().atLeastOnce("transactional"))
                .hasMessageContaining("\"coat\" was never billed");
        billed.add("coat");
        billed.check().happenedOnceFor("transactional");
        billed.add("hat");
        assertThatThrownBy(() -> billed.check().atLeastOnce("transactional"))
                .hasMessageContainingAll("\"hat\" was billed", "although its transaction was aborted", NO_REASON);
    }

    @Test
    void deletedRecordWithoutAnEffectDoesNotPass(World world, KafkaProducer<String, String> producer, Admin admin)
            throws Exception {
        Effects<String> packed = world.effects("packed");
        producer.send(new ProducerRecord<>("shortened", "coat")).get();

        admin.deleteRecords(Map.of(new TopicPartition("shortened", 0), RecordsToDelete.beforeOffset(1)))
                .all()
                .get();

        // The effect is missing while the files still show the record, and the result is unknown afterwards.
        assertThatThrownBy(() -> packed.check().atLeastOnce("shortened")).hasMessageContaining(" of shortened-0");
    }

    @Test
    void topicThatTheTestDeletesHasNotVanished(Cluster cluster, KafkaProducer<String, String> producer)
            throws Exception {
        cluster.createTopic(TopicSpec.of("passing", 1, 1));
        producer.send(new ProducerRecord<>("passing", "coat")).get();

        cluster.deleteTopic("passing");

        cluster.check();
    }

    @Test
    void recordOfATopicThatWasCreatedAgainDoesNotPassUntilTheNextTest(
            Cluster cluster, World world, KafkaProducer<String, String> producer) throws Exception {
        Effects<String> sent = world.effects("sent");
        cluster.createTopic(TopicSpec.of("renewed", 1, 1));
        producer.send(new ProducerRecord<>("renewed", "coat")).get();
        cluster.deleteTopic("renewed");
        cluster.createTopic(TopicSpec.of("renewed", 1, 1));
        try (KafkaProducer<String, String> next = new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.bootstrapServers()),
                new StringSerializer(),
                new StringSerializer())) {
            next.send(new ProducerRecord<>("renewed", "hat")).get();
        }
        sent.add("hat");

        assertThatThrownBy(() -> sent.check().atLeastOnce("renewed"))
                .hasMessageContaining("the topic renewed was deleted with acknowledged records");

        ClusterParts.of(cluster).engine().forgetEarlierTests();
        sent.check().atLeastOnce("renewed");
    }
}
