package io.embeddedcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.fixture.KeyedLoad;
import io.embeddedcluster.internal.kafka.fixture.RawRequest;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.ApiVersionsRequest;
import io.embeddedcluster.internal.kafka.wire.message.ApiVersionsResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Brokers that start again, one after the other, with other configs or as another release. */
@Timeout(60)
class BrokerRestartTest {

    private static final String VERIFICATION = "transaction.partition.verification.enable";

    private static ClusterBuilder threeBrokers() {
        return Cluster.builder().brokers(3).topic(TopicSpec.of("orders", 3, 3).withConfig("min.insync.replicas", "2"));
    }

    private static String config(Cluster cluster, int broker, String name) throws Exception {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.BROKER, String.valueOf(broker));
        try (Admin admin = Admin.create(cluster.clientProperties())) {
            return admin.describeConfigs(List.of(resource))
                    .all()
                    .get(20, TimeUnit.SECONDS)
                    .get(resource)
                    .get(name)
                    .value();
        }
    }

    /** Produce has 11 as its highest version in Kafka 3.9, and 13 in Kafka 4.4. */
    private static List<Integer> produceVersions(Cluster cluster) throws IOException {
        List<Integer> versions = new ArrayList<>();
        for (Broker broker : cluster.brokers()) {
            ApiVersionsResponse answer = RawRequest.send(
                    broker.address(), ApiKey.API_VERSIONS, 0, new ApiVersionsRequest(), ApiVersionsResponse.TYPE);
            versions.add((int) answer.apiKeys().getFirst().maxVersion());
        }
        return versions;
    }

    @Test
    void aRollingRestartStopsOneBrokerAtATimeAndLosesNothing() {
        try (Cluster cluster = threeBrokers().start();
                KeyedLoad load = new KeyedLoad("orders", 3, cluster.clientProperties(), Map.of())) {
            load.send(300);
            int earlier = cluster.journal().entries().size();

            cluster.rollingRestart();

            assertThat(cluster.journal().entries().stream().skip(earlier))
                    .filteredOn(entry ->
                            List.of("broker-stopping", "broker-serving").contains(entry.kind()))
                    .extracting(entry -> entry.node())
                    .containsExactly("broker-1", "broker-1", "broker-2", "broker-2", "broker-3", "broker-3");
            assertThat(cluster.topic("orders").partitions())
                    .allMatch(partition -> partition.isr().size() == 3);
            load.flush();
            load.assertEachRecordIsReadOnceInOrder();

            cluster.broker(2).kill();
            assertThatIllegalStateException()
                    .isThrownBy(cluster::rollingRestart)
                    .withMessage("down or paused: [broker-2] (expected: all brokers run before a rolling restart)");
        }
    }

    @Test
    void aBrokerKeepsItsNewConfigsAndTheOthersKeepTheirs() throws Exception {
        try (Cluster cluster =
                threeBrokers().brokerConfig("num.partitions", "4").start()) {
            Broker broker = cluster.broker(2);

            broker.restart(Map.of("message.max.bytes", "2000"));
            broker.kill();
            broker.restart(Map.of("log.retention.ms", "5000"));

            assertThat(config(cluster, 2, "message.max.bytes")).isEqualTo("2000");
            assertThat(config(cluster, 2, "log.retention.ms")).isEqualTo("5000");
            assertThat(config(cluster, 2, "num.partitions")).isEqualTo("4");
            assertThat(config(cluster, 1, "message.max.bytes")).isEqualTo("1048588");
        }
    }

    @Test
    void aRefusedConfigStopsNoBrokerAndAddsNone() {
        Map<Map<String, String>, String> refusals = Map.of(
                Map.of("message.max.byte", "1"), "Unknown broker config name: message.max.byte",
                Map.of("num.partitions", "0"), "Invalid value 0 for configuration num.partitions",
                Map.of("transaction.version", "1"), "the value with which the cluster has started",
                Map.of("min.insync.replicas", "2"), "a change through Admin",
                Map.of("broker.session.timeout.ms", "900"), "a cluster that has started with this config",
                Map.of("offsets.topic.replication.factor", "3"), "the number of brokers",
                Collections.singletonMap("num.partitions", null), "num.partitions is null");
        try (Cluster cluster = Cluster.builder().start()) {
            refusals.forEach((configs, message) -> {
                assertThatIllegalArgumentException()
                        .isThrownBy(() -> cluster.broker(1).restart(configs))
                        .withMessageContaining(message);
                assertThatIllegalArgumentException()
                        .isThrownBy(() -> cluster.addBroker(configs))
                        .withMessageContaining(message);
            });

            assertThat(cluster.brokers()).hasSize(1);
            assertThat(cluster.journal().entries())
                    .noneMatch(entry -> entry.kind().equals("broker-stopping"));
        }
    }

    @Test
    void clientsMeetMixedReleasesAndABrokerCanGoBack() throws IOException {
        try (Cluster cluster = threeBrokers().kafkaVersion("3.9").start();
                KeyedLoad load = new KeyedLoad("orders", 3, cluster.clientProperties(), Map.of())) {
            cluster.broker(2).upgrade("4.4");
            load.send(30);
            load.flush();
            assertThat(produceVersions(cluster)).containsExactly(11, 13, 11);

            cluster.rollingUpgrade("4.4");
            load.send(30);
            cluster.addBroker();
            cluster.broker(1).upgrade("3.9");
            load.flush();

            assertThat(produceVersions(cluster)).containsExactly(11, 13, 13, 13);
            load.assertEachRecordIsReadOnceInOrder();
            cluster.check();
        }
    }

    @Test
    void anUpgradeKeepsTheFeaturesOfTheClusterAndBringsTheDefaultsOfTheRelease() throws Exception {
        try (Cluster cluster =
                Cluster.builder().kafkaVersion("3.3").topic("orders", 1).start()) {
            cluster.rollingUpgrade("4.4");

            assertThat(config(cluster, 1, VERIFICATION)).isEqualTo("true");
            Properties settings = cluster.clientProperties();
            try (Admin admin = Admin.create(settings)) {
                assertThat(admin.describeFeatures()
                                .featureMetadata()
                                .get(20, TimeUnit.SECONDS)
                                .finalizedFeatures())
                        .doesNotContainKeys("transaction.version", "share.version", "group.version");
            }
            settings.putAll(Map.of("group.id", "billing", "group.protocol", "consumer"));
            try (KafkaConsumer<String, String> consumer =
                    new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
                consumer.subscribe(List.of("orders"));
                assertThatThrownBy(() -> consumer.poll(Duration.ofSeconds(20)))
                        .isInstanceOf(UnsupportedVersionException.class);
            }
        }
    }

    @Test
    void aReleaseThatKafkaRefusesStopsNoBroker() {
        try (Cluster cluster = Cluster.builder().kafkaVersion("3.2").start()) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> cluster.rollingUpgrade("2.8"))
                    .withMessage(
                            "kafkaVersion: 2.8 (expected: 3.2 or newer, because the cluster has begun with Kafka"
                                    + " 3.2, and Kafka refuses a broker that is older than the metadata version of its cluster)");
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> cluster.rollingUpgrade("4.0"))
                    .withMessageContaining("Kafka 4 needs the metadata version 3.3 or newer");
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> cluster.rollingUpgrade("5.0"))
                    .withMessageStartingWith("kafkaVersion: 5.0 (expected: one of [2.8, 3.0,");

            assertThat(cluster.journal().entries())
                    .noneMatch(entry -> entry.kind().equals("broker-stopping"));
        }
    }
}
