package io.embeddedcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureMetadata;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.FeatureUpdate.UpgradeType;
import org.apache.kafka.clients.admin.ListConfigResourcesOptions;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.InvalidUpdateVersionException;
import org.apache.kafka.common.errors.LogDirNotFoundException;
import org.apache.kafka.common.errors.ResourceNotFoundException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.quota.ClientQuotaFilterComponent;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Requests that tools send before their actual work. */
@Timeout(30)
class ClusterAdministrationTest {

    private static Cluster cluster;
    private static Admin admin;

    @BeforeAll
    static void start() {
        cluster = Cluster.builder().brokers(2).quorum(3).topic("orders", 2).start();
        admin = Admin.create(cluster.clientProperties());
    }

    @AfterAll
    static void close() {
        admin.close();
        cluster.close();
    }

    @Test
    void eachBrokerHasOneDirectoryWithItsReplicas() throws Exception {
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(cluster.clientProperties(), new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("orders", 1, "k", "v")).get(20, TimeUnit.SECONDS);
        }
        cluster.await().topic("orders").isFullyInSync();

        Map<Integer, Map<String, LogDirDescription>> all =
                get(admin.describeLogDirs(List.of(1, 2)).allDescriptions());

        assertThat(all).containsOnlyKeys(1, 2).allSatisfy((broker, directories) -> {
            assertThat(directories).hasSize(1);
            LogDirDescription only = directories.values().iterator().next();
            assertThat(only.replicaInfos())
                    .containsOnlyKeys(new TopicPartition("orders", 0), new TopicPartition("orders", 1));
            assertThat(only.replicaInfos().get(new TopicPartition("orders", 0)).size())
                    .isZero();
            assertThat(only.replicaInfos().get(new TopicPartition("orders", 1)).size())
                    .isPositive();
            assertThat(only.totalBytes()).isEmpty();
        });
        String directory = all.get(1).keySet().iterator().next();
        TopicPartitionReplica replica = new TopicPartitionReplica("orders", 0, 1);
        get(admin.alterReplicaLogDirs(Map.of(replica, directory)).all());
        assertThatThrownBy(() -> get(
                        admin.alterReplicaLogDirs(Map.of(replica, "/elsewhere")).all()))
                .hasCauseInstanceOf(LogDirNotFoundException.class);
    }

    @Test
    void resourcesWithConfigsAreListed() throws Exception {
        assertThat(get(admin.listConfigResources().all()))
                .contains(
                        new ConfigResource(ConfigResource.Type.TOPIC, "orders"),
                        new ConfigResource(ConfigResource.Type.BROKER, "1"),
                        new ConfigResource(ConfigResource.Type.BROKER_LOGGER, "2"));
        assertThat(get(admin.listConfigResources(Set.of(ConfigResource.Type.TOPIC), new ListConfigResourcesOptions())
                        .all()))
                .containsExactly(new ConfigResource(ConfigResource.Type.TOPIC, "orders"));
    }

    @Test
    void thereAreNoCredentialsQuotasOrAcls() throws Exception {
        assertThat(get(admin.describeUserScramCredentials().all())).isEmpty();
        assertThatThrownBy(() ->
                        get(admin.describeUserScramCredentials(List.of("bob")).description("bob")))
                .hasCauseInstanceOf(ResourceNotFoundException.class);
        assertThat(get(admin.describeClientQuotas(ClientQuotaFilter.all()).entities()))
                .isEmpty();
        ClientQuotaFilter senseless = ClientQuotaFilter.contains(List.of(
                ClientQuotaFilterComponent.ofEntity("ip", "127.0.0.1"),
                ClientQuotaFilterComponent.ofEntity("user", "bob")));
        assertThatThrownBy(() -> get(admin.describeClientQuotas(senseless).entities()))
                .hasCauseInstanceOf(InvalidRequestException.class);
        assertThatThrownBy(() -> get(admin.describeAcls(AclBindingFilter.ANY).values()))
                .hasCauseInstanceOf(SecurityDisabledException.class);
    }

    @Test
    void theMetadataQuorumIsDescribed() throws Exception {
        QuorumInfo quorum = get(admin.describeMetadataQuorum().quorumInfo());

        assertThat(quorum.leaderId()).isEqualTo(10_000 + cluster.quorumLeader().id());
        assertThat(quorum.leaderEpoch()).isPositive();
        assertThat(quorum.voters())
                .extracting(QuorumInfo.ReplicaState::replicaId)
                .containsExactly(10_001, 10_002, 10_003);
        assertThat(quorum.voters())
                .allSatisfy(voter -> assertThat(voter.logEndOffset()).isPositive());
        assertThat(quorum.observers()).hasSameSizeAs(cluster.brokers());
    }

    @Test
    void featuresAreShownAndStayAsTheyAre() throws Exception {
        FeatureMetadata features = get(admin.describeFeatures().featureMetadata());
        assertThat(features.finalizedFeatures()).containsKey("transaction.version");

        get(admin.updateFeatures(
                        Map.of("transaction.version", new FeatureUpdate((short) 2, UpgradeType.UPGRADE)),
                        new UpdateFeaturesOptions())
                .all());
        for (String name : List.of("transaction.version", "unheard.of")) {
            assertThatThrownBy(() -> get(admin.updateFeatures(
                                    Map.of(name, new FeatureUpdate((short) 1, UpgradeType.SAFE_DOWNGRADE)),
                                    new UpdateFeaturesOptions())
                            .all()))
                    .hasCauseInstanceOf(InvalidUpdateVersionException.class)
                    .hasMessageContaining(name);
        }
    }

    private static <T> T get(KafkaFuture<T> future) throws Exception {
        return future.get(20, TimeUnit.SECONDS);
    }
}
