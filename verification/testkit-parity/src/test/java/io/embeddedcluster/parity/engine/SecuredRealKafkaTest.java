package io.embeddedcluster.parity.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.CommittedRecord;
import io.embeddedcluster.EngineCapability;
import io.embeddedcluster.SecurityProtocol;
import io.embeddedcluster.TopicSpec;
import io.embeddedcluster.internal.engine.Builders;
import io.embeddedcluster.internal.kafka.login.JaasConfig;
import io.embeddedcluster.internal.kafka.login.SaslMechanism;
import io.embeddedcluster.junit5.ClientConfig;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.RequiresCapability;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.junit5.User;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real broker with TLS, users and the short times that the docs give for our own brokers. */
@EmbeddedCluster(
        engine = "kafka",
        quorum = 1,
        security = SecurityProtocol.SASL_SSL,
        users = {
            @User(name = "admin", password = "boss"),
            @User(name = "shop", password = "secret", acls = "write topic orders")
        },
        brokerConfig = {
            "super.users=User:admin",
            "broker.session.timeout.ms=3000",
            "group.consumer.heartbeat.interval.ms=100",
            "leader.imbalance.check.interval.seconds=0",
            "replica.lag.time.max.ms=400",
            "transaction.version=1",
            "log.cleaner.backoff.ms=10"
        },
        topics = {@Topic(name = "orders"), @Topic(name = "bills")})
@RequiresCapability(EngineCapability.SECURITY)
@Tag("comparison")
class SecuredRealKafkaTest {

    private static Throwable failureOfSend(Properties client, String topic) {
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
            return catchThrowable(
                    () -> producer.send(new ProducerRecord<>(topic, "a coat")).get());
        }
    }

    @Test
    void theBrokerChecksPasswordsAndRights(Cluster cluster) {
        Properties shop = cluster.clientProperties("shop");
        assertThat(failureOfSend(shop, "orders")).isNull();
        assertThat(failureOfSend(shop, "bills")).hasCauseInstanceOf(TopicAuthorizationException.class);

        cluster.users().grant("shop", "write topic bills");
        assertThat(cluster.users().acls("shop")).containsExactly("write topic bills", "write topic orders");
        assertThat(failureOfSend(shop, "bills")).isNull();
        cluster.users().revoke("shop", "write topic bills");
        assertThat(failureOfSend(shop, "bills")).hasCauseInstanceOf(TopicAuthorizationException.class);

        cluster.users().changePassword("shop", "newer");
        assertThat(failureOfSend(shop, "orders")).hasCauseInstanceOf(SaslAuthenticationException.class);
        shop.setProperty("sasl.mechanism", "SCRAM-SHA-512");
        shop.setProperty("sasl.jaas.config", JaasConfig.of(SaslMechanism.SCRAM_SHA_512, "shop", "newer"));
        assertThat(failureOfSend(shop, "orders")).isNull();
        cluster.users().remove("shop");
        assertThat(failureOfSend(shop, "orders")).hasCauseInstanceOf(SaslAuthenticationException.class);
    }

    @Test
    void featuresAreThoseOfTheTest(Admin admin) throws Exception {
        assertThat(admin.describeFeatures()
                        .featureMetadata()
                        .get()
                        .finalizedFeatures()
                        .get("transaction.version")
                        .maxVersionLevel())
                .isEqualTo((short) 1);
    }

    @Test
    void theCheckAndTheRecordsHoldWhileTheCleanerWorks(
            Cluster cluster, @ClientConfig("linger.ms=0") KafkaProducer<String, String> producer) throws Exception {
        cluster.createTopic(TopicSpec.of("prices", 1, 1)
                .withConfig("cleanup.policy", "compact")
                .withConfig("segment.ms", "20")
                .withConfig("min.cleanable.dirty.ratio", "0.01"));
        producer.send(new ProducerRecord<>("prices", "first", "1")).get();
        for (int round = 0; round < 64; round++) {
            for (int key = 0; key < 5; key++) {
                producer.send(new ProducerRecord<>("prices", "key-" + key, "" + round))
                        .get();
            }
            cluster.check();
            assertThat(cluster.records("prices").get(0).offset()).isZero();
        }
        assertThat(cluster.records("prices")).hasSizeLessThan(64 * 5);
    }

    @Test
    void deletedRecordsAreGoneAlthoughTheirSegmentIsNot(Cluster cluster, Admin admin) throws Exception {
        cluster.createTopic(TopicSpec.of("carts", 1, 1));
        List.of(1, 2, 3).forEach(cart -> failureOfSend(cluster.clientProperties(), "carts"));

        admin.deleteRecords(Map.of(new TopicPartition("carts", 0), RecordsToDelete.beforeOffset(2)))
                .all()
                .get();

        assertThat(cluster.records("carts")).extracting(CommittedRecord::offset).containsExactly(2L);
    }

    @Test
    void aUserWithoutRightsToInternalTopicsSeesItsGroup(Cluster cluster, @TempDir Path folder) throws Exception {
        cluster.users().add("audit", "secret");
        cluster.users().grant("audit", "read group audit");
        cluster.users().grant("audit", "read topic orders");
        Properties client = cluster.clientProperties("audit");
        try (Writer file = Files.newBufferedWriter(folder.resolve("client"))) {
            client.store(file, null);
        }
        client.setProperty("group.id", "audit");
        try (KafkaConsumer<String, String> consumer =
                        new KafkaConsumer<>(client, new StringDeserializer(), new StringDeserializer());
                Cluster existing = Builders.withDefaultSettings(
                                Cluster.builder().engine("existing"),
                                Map.of(
                                        "embeddedcluster.client.properties",
                                        folder.resolve("client").toString()))
                        .start()) {
            consumer.commitSync(Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(0)));

            assertThat(existing.group("audit").coordinator()).isEqualTo(existing.coordinatorOf("audit"));
        }
    }
}
