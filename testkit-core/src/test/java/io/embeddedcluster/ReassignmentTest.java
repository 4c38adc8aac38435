package io.embeddedcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.support.Promises;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterPartitionReassignmentsOptions;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidReplicaAssignmentException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.NoReassignmentInProgressException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** An administrator moves partitions with their records to other brokers. */
@Timeout(60)
class ReassignmentTest {

    private static Cluster cluster;
    private static Admin admin;

    @BeforeAll
    static void start() {
        cluster = Cluster.builder().brokers(4).quorum(1).start();
        admin = Admin.create(cluster.clientProperties());
    }

    @AfterAll
    static void close() {
        admin.close();
        cluster.close();
    }

    @AfterEach
    void startAll() throws Exception {
        cluster.brokers().stream().filter(broker -> !broker.isRunning()).forEach(Broker::start);
        cluster.brokers().forEach(broker -> cluster.await().registered(broker));
        for (String topic : get(admin.listTopics().names())) {
            cluster.await().topic(topic).hasLeaders();
        }
        Promises.checkEvenIfIdle(cluster);
    }

    @Test
    void aPartitionMovesWithAllItsRecords() throws Exception {
        TopicPartition partition = create("moves", 1, 2);
        produce(partition, 200);

        move(partition, 3, 4);

        awaitReplicas(partition, 3, 4);
        assertThat(cluster.leaderOf("moves", 0).id()).isEqualTo(3);
        assertThat(cluster.records("moves")).hasSize(200);
        assertThat(reassignments()).isEmpty();
        produce(partition, 10);
        cluster.broker(1).kill();
        cluster.broker(2).kill();
        assertThat(cluster.records("moves")).hasSize(210);
    }

    @Test
    void theNumberOfReplicasGrowsAndShrinks() throws Exception {
        TopicPartition partition = create("resized", 1);
        produce(partition, 5);

        move(partition, 1, 2, 3);
        awaitReplicas(partition, 1, 2, 3);
        move(partition, 3);
        awaitReplicas(partition, 3);

        assertThat(cluster.records("resized")).hasSize(5);
        assertThatThrownBy(() -> get(admin.alterPartitionReassignments(
                                Map.of(partition, target(1, 2)),
                                new AlterPartitionReassignmentsOptions().allowReplicationFactorChange(false))
                        .all()))
                .hasCauseInstanceOf(InvalidReplicationFactorException.class);
    }

    @Test
    void aMoveThatCannotArriveIsListedAndCancelled() throws Exception {
        TopicPartition partition = create("stays", 1, 2);
        Fault split = cluster.faults().split(Set.of(cluster.broker(4)), Set.of(cluster.broker(1), cluster.broker(2)));
        move(partition, 2, 4);

        PartitionReassignment listed = reassignments().get(partition);
        assertThat(listed.replicas()).containsExactly(2, 4, 1);
        assertThat(listed.addingReplicas()).containsExactly(4);
        assertThat(listed.removingReplicas()).containsExactly(1);
        assertThat(cluster.znodes()).contains("\"removing_replicas\":{\"0\":[1]}");
        // As in Kafka, the number of replicas includes both the old and the new ones.
        get(admin.createPartitions(Map.of("stays", NewPartitions.increaseTo(2, List.of(List.of(1, 2, 3)))))
                .all());
        assertThat(reassignments()).containsOnlyKeys(partition);

        get(admin.alterPartitionReassignments(Map.of(partition, Optional.empty()))
                .all());

        assertThat(reassignments()).isEmpty();
        awaitReplicas(partition, 2, 1);
        split.close();
        assertThatThrownBy(() -> get(admin.alterPartitionReassignments(Map.of(partition, Optional.empty()))
                        .all()))
                .hasCauseInstanceOf(NoReassignmentInProgressException.class);
    }

    @Test
    void theNextControllerGoesOn() throws Exception {
        Broker controller = cluster.controller();
        List<Integer> others = cluster.brokers().stream()
                .map(Broker::id)
                .filter(id -> id != controller.id())
                .toList();
        TopicPartition partition = create("goes-on", others.get(0), others.get(1));
        produce(partition, 20);
        Fault split = cluster.faults()
                .split(
                        Set.of(cluster.broker(others.get(2))),
                        Set.of(cluster.broker(others.get(0)), cluster.broker(others.get(1))));
        move(partition, others.get(2), others.get(1));

        controller.kill();
        cluster.await().controller();
        split.close();

        awaitReplicas(partition, others.get(2), others.get(1));
        assertThat(cluster.records("goes-on")).hasSize(20);
    }

    @Test
    void noRecordIsLostWhileAPartitionMovesAndItsLeadersAreKilled() throws Exception {
        TopicPartition partition = create("wanders", 1, 2, 3);
        List<Future<RecordMetadata>> sent = new ArrayList<>();
        try (KafkaProducer<String, String> producer = producer()) {
            for (int round = 0; round < 8; round++) {
                for (int i = 0; i < 50; i++) {
                    sent.add(producer.send(new ProducerRecord<>("wanders", 0, "k", round + "-" + i)));
                }
                int first = round % 4;
                move(partition, first + 1, (first + 1) % 4 + 1, (first + 2) % 4 + 1);
                Broker leader = cluster.leaderOf("wanders", 0);
                leader.kill();
                cluster.await().leaderOf("wanders", 0).isNot(leader);
                leader.start();
                cluster.await().registered(leader);
                awaitReplicas(partition, first + 1, (first + 1) % 4 + 1, (first + 2) % 4 + 1);
            }
            for (Future<RecordMetadata> each : sent) {
                each.get(20, TimeUnit.SECONDS);
            }
        }
        assertThat(cluster.records("wanders")).hasSize(sent.size());
    }

    @Test
    void invalidReassignmentsAreRefused() throws Exception {
        TopicPartition partition = create("refuses", 1, 2);

        for (List<Integer> replicas : List.of(List.of(1, 1), List.of(1, 9), List.of(-1))) {
            assertThatThrownBy(() ->
                            move(partition, replicas.stream().mapToInt(id -> id).toArray()))
                    .hasCauseInstanceOf(InvalidReplicaAssignmentException.class);
        }
        assertThatThrownBy(() -> move(new TopicPartition("refuses", 3), 1))
                .hasCauseInstanceOf(UnknownTopicOrPartitionException.class);
        cluster.broker(4).kill();
        cluster.await()
                .until("broker-4 is known to be down", () -> !cluster.znodes().contains("/brokers/ids/4"));
        move(partition, 1, 4); // a stopped broker gets its replica when it starts
        cluster.broker(4).start();
        awaitReplicas(partition, 1, 4);
    }

    private static TopicPartition create(String topic, Integer... replicas) throws Exception {
        get(admin.createTopics(List.of(new NewTopic(topic, Map.of(0, List.of(replicas)))))
                .all());
        return new TopicPartition(topic, 0);
    }

    private static void produce(TopicPartition partition, int count) {
        try (KafkaProducer<String, String> producer = producer()) {
            for (int i = 0; i < count; i++) {
                producer.send(new ProducerRecord<>(partition.topic(), partition.partition(), "k", "" + i));
            }
            producer.flush();
        }
    }

    private static KafkaProducer<String, String> producer() {
        return new KafkaProducer<>(cluster.clientProperties(), new StringSerializer(), new StringSerializer());
    }

    private static void move(TopicPartition partition, int... replicas) throws Exception {
        get(admin.alterPartitionReassignments(Map.of(partition, target(replicas)))
                .all());
    }

    private static Optional<NewPartitionReassignment> target(int... replicas) {
        return Optional.of(new NewPartitionReassignment(
                java.util.stream.IntStream.of(replicas).boxed().toList()));
    }

    private static Map<TopicPartition, PartitionReassignment> reassignments() throws Exception {
        return get(admin.listPartitionReassignments().reassignments());
    }

    private static void awaitReplicas(TopicPartition partition, Integer... replicas) {
        cluster.await()
                .topic(partition.topic())
                .matches(
                        "is held by " + List.of(replicas) + " in sync",
                        view -> view.partition(partition.partition()).replicas().stream()
                                        .map(replica -> replica.broker())
                                        .toList()
                                        .equals(List.of(replicas))
                                && view.partition(partition.partition()).isr().size() == replicas.length);
    }

    private static <T> T get(KafkaFuture<T> future) throws Exception {
        return future.get(20, TimeUnit.SECONDS);
    }
}
