package io.embeddedcluster.parity.client;

import io.embeddedcluster.Cluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterPartitionReassignmentsOptions;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.ListConfigResourcesOptions;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Calls of the newest clients whose outcome depends on the release of the brokers. */
final class NewestClients {

    /** The topic that the cluster must have, with one partition. */
    static final String TOPIC = "orders";

    private static final TopicPartition PARTITION = new TopicPartition(TOPIC, 0);

    private final Cluster cluster;
    private final Map<String, String> outcomes = new LinkedHashMap<>();

    private NewestClients(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Returns the result of each call, or the name of its exception. */
    static Map<String, String> outcomesOn(Cluster cluster) throws Exception {
        NewestClients clients = new NewestClients(cluster);
        clients.call("transactions", clients::abortAndCommit);
        clients.call("classic group", () -> clients.read("classic"));
        clients.call("consumer group", () -> clients.read("consumer"));
        try (Admin admin = Admin.create(cluster.clientProperties())) {
            clients.administer(admin);
        }
        return clients.outcomes;
    }

    private void call(String name, Callable<?> call) throws Exception {
        try {
            outcomes.put(name, String.valueOf(call.call()));
        } catch (ExecutionException e) {
            outcomes.put(name, e.getCause().getClass().getSimpleName());
        } catch (KafkaException e) {
            outcomes.put(name, e.getClass().getSimpleName());
        }
    }

    private long abortAndCommit() throws Exception {
        Properties properties = cluster.clientProperties();
        properties.setProperty("transactional.id", "shop");
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(properties, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(TOPIC, "aborted")).get();
            producer.abortTransaction();
            producer.beginTransaction();
            long offset = producer.send(new ProducerRecord<>(TOPIC, "committed"))
                    .get()
                    .offset();
            producer.commitTransaction();
            return offset;
        }
    }

    private List<String> read(String protocol) {
        Properties properties = cluster.clientProperties();
        properties.putAll(Map.of(
                "group.id",
                protocol,
                "group.protocol",
                protocol,
                "isolation.level",
                "read_committed",
                "auto.offset.reset",
                "earliest"));
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(properties, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(TOPIC));
            List<String> values = new ArrayList<>();
            cluster.await().until("a consumer reads a record", () -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
                return !values.isEmpty();
            });
            consumer.commitSync();
            return values;
        }
    }

    private void administer(Admin admin) throws Exception {
        // With the second protocol of transactions, each transaction would have a new producer epoch.
        call(
                "producer epoch",
                () -> admin.describeTransactions(List.of("shop"))
                        .description("shop")
                        .get()
                        .producerEpoch());
        call("features", () -> admin.describeFeatures().featureMetadata().get().finalizedFeatures());
        call(
                "eligible leaders",
                () -> admin.describeTopics(List.of(TOPIC))
                        .allTopicNames()
                        .get()
                        .get(TOPIC)
                        .partitions()
                        .get(0)
                        .elr());
        call("groups", () -> admin.listGroups().all().get());
        call(
                "group",
                () -> admin.describeConsumerGroups(List.of("classic"))
                        .all()
                        .get()
                        .get("classic")
                        .groupState());
        call(
                "missing group",
                () -> admin.describeConsumerGroups(List.of("none"))
                        .all()
                        .get()
                        .get("none")
                        .groupState());
        call(
                "quorum has a leader",
                () -> admin.describeMetadataQuorum().quorumInfo().get().leaderId() > 0);
        call(
                "fenced brokers",
                () -> admin.describeCluster(new DescribeClusterOptions().includeFencedBrokers(true))
                        .nodes()
                        .get()
                        .size());
        call(
                "config resources",
                () -> admin
                        .listConfigResources(Set.of(ConfigResource.Type.TOPIC), new ListConfigResourcesOptions())
                        .all()
                        .get()
                        .stream()
                        .map(ConfigResource::name)
                        .sorted()
                        .toList());
        call(
                "transactions by pattern",
                () -> admin.listTransactions(new ListTransactionsOptions().filterOnTransactionalIdPattern("s.*"))
                        .all()
                        .get()
                        .size());
        call("earliest local offset", () -> offset(admin, OffsetSpec.earliestLocal()));
        call("offset to upload", () -> offset(admin, OffsetSpec.earliestPendingUpload()));
        call(
                "reassignment with the same number of replicas",
                () -> admin.alterPartitionReassignments(
                                Map.of(PARTITION, Optional.of(new NewPartitionReassignment(List.of(1)))),
                                new AlterPartitionReassignmentsOptions().allowReplicationFactorChange(false))
                        .all()
                        .get());
    }

    private static long offset(Admin admin, OffsetSpec which) throws Exception {
        return admin.listOffsets(Map.of(PARTITION, which))
                .partitionResult(PARTITION)
                .get()
                .offset();
    }
}
