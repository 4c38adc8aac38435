package org.apache.kafka.streams.integration.utils;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.TopicSpec;
import io.embeddedcluster.apache.BrokersUnderTest;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.server.util.MockTime;

/**
 * Has the name of the class that starts the brokers for the tests of Kafka Streams, and starts embedded brokers.
 * It has only the methods that these tests call.
 */
public final class EmbeddedKafkaCluster {

    /** The time at which the tests produce their first records. */
    public final MockTime time;

    private final int brokerCount;
    private final Properties configs = new Properties();
    private final Map<Integer, Map<String, String>> configsById;
    private BrokersUnderTest brokers;
    private Cluster cluster;

    public EmbeddedKafkaCluster(int brokerCount) {
        this(brokerCount, new Properties());
    }

    public EmbeddedKafkaCluster(int brokerCount, Properties configs) {
        this(brokerCount, configs, Map.of());
    }

    public EmbeddedKafkaCluster(int brokerCount, Properties configs, Map<Integer, Map<String, String>> configsById) {
        this(brokerCount, configs, configsById, System.currentTimeMillis(), System.nanoTime());
    }

    public EmbeddedKafkaCluster(
            int brokerCount,
            Properties configs,
            Map<Integer, Map<String, String>> configsById,
            long startMillis,
            long startNanos) {
        this.brokerCount = brokerCount;
        this.configs.put("offsets.topic.replication.factor", "1");
        this.configs.put("transaction.state.log.replication.factor", "1");
        this.configs.put("transaction.state.log.min.isr", "1");
        this.configs.put("group.min.session.timeout.ms", "0");
        this.configs.put("group.initial.rebalance.delay.ms", "0");
        this.configs.put("group.streams.min.session.timeout.ms", "100");
        this.configs.put("group.streams.min.heartbeat.interval.ms", "100");
        this.configs.putAll(configs);
        this.configsById = configsById;
        time = new MockTime(startMillis, startNanos);
    }

    public void start() {
        // One test counts the stores that close when a standby task becomes active, which differs in Kafka 4.4.
        brokers = new BrokersUnderTest(Cluster.builder().kafkaVersion("4.3"), brokerCount, configs, configsById);
        cluster = brokers.cluster();
    }

    public void stop() {
        if (brokers != null) {
            brokers.close();
        }
    }

    public String bootstrapServers() {
        return cluster.bootstrapServers();
    }

    public void createTopic(String name) {
        createTopic(name, 1, 1);
    }

    /** Creates a topic if it does not exist yet. */
    public void createTopic(String name, int partitions, int replicationFactor) {
        if (!getAllTopicsInCluster().contains(name)) {
            cluster.createTopic(TopicSpec.of(name, partitions, replicationFactor));
        }
    }

    public void createTopics(String... names) {
        List.of(names).forEach(this::createTopic);
    }

    /** Deletes a topic if it exists. */
    public void deleteTopic(String name) {
        if (getAllTopicsInCluster().contains(name)) {
            cluster.deleteTopic(name);
        }
    }

    public void deleteTopics(String... names) {
        List.of(names).forEach(this::deleteTopic);
    }

    public void deleteAllTopics() {
        try (Admin admin = admin()) {
            result(admin.deleteTopics(result(admin.listTopics().names())).all());
        }
    }

    public Set<String> getAllTopicsInCluster() {
        try (Admin admin = admin()) {
            return result(
                    admin.listTopics(new ListTopicsOptions().listInternal(true)).names());
        }
    }

    /** {@return the configs that the topic itself has} */
    public Properties getLogConfig(String topic) {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        Properties own = new Properties();
        try (Admin admin = admin()) {
            Collection<ConfigEntry> entries = result(
                            admin.describeConfigs(Set.of(resource)).all())
                    .get(resource)
                    .entries();
            entries.stream()
                    .filter(entry -> entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG)
                    .forEach(entry -> own.setProperty(entry.name(), entry.value()));
        }
        return own;
    }

    public void setGroupSessionTimeout(String groupId, int timeoutMillis) {
        setGroupConfig(groupId, "streams.session.timeout.ms", timeoutMillis);
    }

    public void setGroupHeartbeatTimeout(String groupId, int intervalMillis) {
        setGroupConfig(groupId, "streams.heartbeat.interval.ms", intervalMillis);
    }

    public void setGroupStandbyReplicas(String groupId, int count) {
        setGroupConfig(groupId, "streams.num.standby.replicas", count);
    }

    public void setGroupStreamsInitialRebalanceDelay(String groupId, int delayMillis) {
        setGroupConfig(groupId, "streams.initial.rebalance.delay.ms", delayMillis);
    }

    private void setGroupConfig(String groupId, String name, int value) {
        AlterConfigOp change =
                new AlterConfigOp(new ConfigEntry(name, Integer.toString(value)), AlterConfigOp.OpType.SET);
        try (Admin admin = admin()) {
            result(admin.incrementalAlterConfigs(
                            Map.of(new ConfigResource(ConfigResource.Type.GROUP, groupId), List.of(change)))
                    .all());
        }
    }

    private Admin admin() {
        return Admin.create(Map.of("bootstrap.servers", bootstrapServers()));
    }

    private static <T> T result(KafkaFuture<T> future) {
        try {
            return future.get();
        } catch (ExecutionException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
