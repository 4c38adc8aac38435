package io.embeddedcluster.internal.kafka.share;

import static org.awaitility.Awaitility.await;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.ClusterBuilder;
import io.embeddedcluster.TopicSpec;
import io.embeddedcluster.internal.kafka.coordinator.sharestate.SharePartitionKey;
import io.embeddedcluster.internal.kafka.fixture.RawRequest;
import io.embeddedcluster.internal.kafka.model.TopicName;
import io.embeddedcluster.internal.kafka.model.Uuid;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.DescribeConfigsRequest;
import io.embeddedcluster.internal.kafka.wire.message.DescribeConfigsResponse;
import io.embeddedcluster.internal.kafka.wire.message.InitializeShareGroupStateRequest;
import io.embeddedcluster.internal.kafka.wire.message.InitializeShareGroupStateResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Three brokers on which each test has its own topic with one partition, and a share group with the same name. */
final class ShareCluster implements AutoCloseable {

    final Cluster cluster;
    final Admin admin;
    private final KafkaProducer<String, String> producer;

    ShareCluster(Map<String, String> brokerConfig) {
        ClusterBuilder builder = Cluster.builder()
                .brokers(3)
                .quorum(1)
                .brokerConfig("offsets.topic.num.partitions", "1")
                .brokerConfig("transaction.state.log.num.partitions", "1")
                .brokerConfig("share.coordinator.state.topic.num.partitions", "1")
                .brokerConfig("group.share.min.record.lock.duration.ms", "1000");
        brokerConfig.forEach(builder::brokerConfig);
        cluster = builder.start();
        admin = Admin.create(cluster.clientProperties());
        producer = producer(Map.of());
    }

    KafkaProducer<String, String> producer(Map<String, String> settings) {
        Properties properties = cluster.clientProperties();
        properties.put("linger.ms", "60000"); // each flush sends one batch
        properties.putAll(settings);
        return new KafkaProducer<>(properties, new StringSerializer(), new StringSerializer());
    }

    KafkaShareConsumer<String, String> consumer(String group, String acknowledgementMode) {
        Properties properties = cluster.clientProperties();
        properties.putAll(Map.of(
                "group.id", group, "share.acknowledgement.mode", acknowledgementMode, "fetch.max.wait.ms", "10"));
        KafkaShareConsumer<String, String> consumer =
                new KafkaShareConsumer<>(properties, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(group));
        return consumer;
    }

    /** Creates a topic, and a group that begins at offset 0. */
    void create(String name, Map<String, String> groupConfig) throws Exception {
        create(name, groupConfig, 0);
    }

    void create(String name, Map<String, String> groupConfig, long startOffset) throws Exception {
        cluster.createTopic(TopicSpec.of(name, 1, 3));
        if (!groupConfig.isEmpty()) {
            ConfigResource group = new ConfigResource(ConfigResource.Type.GROUP, name);
            admin.incrementalAlterConfigs(Map.of(
                            group,
                            groupConfig.entrySet().stream()
                                    .map(each -> new AlterConfigOp(
                                            new ConfigEntry(each.getKey(), each.getValue()), AlterConfigOp.OpType.SET))
                                    .toList()))
                    .all()
                    .get();
            awaitConfig(name, groupConfig);
        }
        admin.alterShareGroupOffsets(name, Map.of(new TopicPartition(name, 0), startOffset))
                .all()
                .get();
    }

    /** The leader may learn of the configs later than the broker that has changed them. */
    private void awaitConfig(String name, Map<String, String> groupConfig) {
        DescribeConfigsRequest request = new DescribeConfigsRequest()
                .resources(List.of(new DescribeConfigsRequest.DescribeConfigsResource()
                        .resourceType(ConfigResource.Type.GROUP.id())
                        .resourceName(name)
                        .configurationKeys(List.copyOf(groupConfig.keySet()))));
        await("the leader knows the configs")
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(2))
                .until(() -> RawRequest.send(
                                leaderAddress(name), ApiKey.DESCRIBE_CONFIGS, 4, request, DescribeConfigsResponse.TYPE)
                        .results()
                        .get(0)
                        .configs()
                        .stream()
                        .allMatch(config -> groupConfig.get(config.name()).equals(config.value())));
    }

    /** Resets the state, as the group coordinator does if offsets are altered in a later group epoch. */
    void reinitialize(String name, long startOffset) throws Exception {
        InitializeShareGroupStateRequest request = new InitializeShareGroupStateRequest()
                .groupId(name)
                .topics(List.of(new InitializeShareGroupStateRequest.InitializeStateData()
                        .topicId(topicId(name))
                        .partitions(List.of(new InitializeShareGroupStateRequest.PartitionData()
                                .stateEpoch(100)
                                .startOffset(startOffset)))));
        RawRequest.send(
                leaderAddress(TopicName.SHARE_GROUP_STATE),
                ApiKey.INITIALIZE_SHARE_GROUP_STATE,
                0,
                request,
                InitializeShareGroupStateResponse.TYPE);
    }

    /** Writes one record batch. */
    void produce(String topic, int recordCount) {
        IntStream.range(0, recordCount)
                .forEach(i -> producer.send(new ProducerRecord<>(topic, "key-" + i, "value-" + i)));
        producer.flush();
    }

    String leaderAddress(String topic) {
        return cluster.leaderOf(topic, 0).address();
    }

    RawMember member(String name, String memberId) throws Exception {
        return new RawMember(leaderAddress(name), new SharePartitionKey(name, topicId(name), 0), memberId);
    }

    private Uuid topicId(String name) throws Exception {
        return Uuid.parse(admin.describeTopics(List.of(name))
                .allTopicNames()
                .get()
                .get(name)
                .topicId()
                .toString());
    }

    @Override
    public void close() {
        producer.close();
        admin.close();
        cluster.close();
    }
}
