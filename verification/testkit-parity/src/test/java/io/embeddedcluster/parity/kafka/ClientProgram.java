package io.embeddedcluster.parity.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * A program that uses Kafka's client, in the version of its class loader. It administers topics and groups. With each group protocol of
 * this version, it also produces records and copies them exactly once, while a broker dies. Its arguments are the bootstrap servers, and an
 * action that kills the broker. It returns the version of the client.
 */
public final class ClientProgram implements BiFunction<String, Runnable, String> {

    private static final int PARTITIONS = 3;

    private static final String TOPIC = "numbers";

    private static final List<TopicPartition> ALL = IntStream.range(0, PARTITIONS)
            .mapToObj(partition -> new TopicPartition(TOPIC, partition))
            .toList();

    @Override
    public String apply(String bootstrapServers, Runnable loseBroker) {
        List<Copier> copiers = new ArrayList<>();
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrapServers))) {
            createAndDescribe(admin);
            for (String protocol : protocols()) {
                String copies = "copies-" + protocol;
                admin.createTopics(List.of(topic(copies))).all().get();
                copiers.add(Copier.start(bootstrapServers, TOPIC, copies, protocol));
            }
            int count = produceAndConsume(admin, copiers, bootstrapServers, loseBroker);
            assertThat(endOffsets(admin)).isEqualTo(count);
            delete(admin);
        } catch (Exception e) {
            throw new AssertionError("kafka-clients " + version(), e);
        } finally {
            copiers.forEach(Copier::close);
        }
        return version();
    }

    /** {@return the version in the jar; the class that returns it has a different package in some versions} */
    static String version() {
        Properties about = new Properties();
        try (InputStream in = Admin.class.getResourceAsStream("/kafka/kafka-version.properties")) {
            about.load(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return about.getProperty("version");
    }

    /** {@return the group protocols that this version supports in production} */
    private static List<String> protocols() {
        return version().startsWith("3.") ? List.of("classic") : List.of("classic", "consumer");
    }

    private static NewTopic topic(String name) {
        return new NewTopic(name, Optional.of(PARTITIONS), Optional.of((short) 3))
                .configs(Map.of("min.insync.replicas", "2"));
    }

    private static void createAndDescribe(Admin admin) throws Exception {
        assertThat(admin.describeCluster().nodes().get()).hasSize(3);
        NewTopic numbers = topic(TOPIC);
        admin.createTopics(List.of(numbers)).all().get();
        assertThatThrownBy(() -> admin.createTopics(List.of(numbers)).all().get())
                .hasCauseInstanceOf(TopicExistsException.class);
        // The client asks any broker, which may learn about a new topic later than the broker that has created it.
        TopicDescription description = await().ignoreExceptions()
                .until(
                        () -> admin.describeTopics(List.of(TOPIC))
                                .allTopicNames()
                                .get()
                                .get(TOPIC),
                        Objects::nonNull);
        assertThat(description.partitions()).hasSize(PARTITIONS).allSatisfy(partition -> {
            assertThat(partition.replicas()).hasSize(3);
            assertThat(partition.isr()).contains(partition.leader());
        });
        assertThatThrownBy(() ->
                        admin.describeTopics(List.of("missing")).allTopicNames().get())
                .hasCauseInstanceOf(UnknownTopicOrPartitionException.class);
    }

    /** Produces and copies records, kills a broker, and continues. Then reads all copies. */
    private static int produceAndConsume(
            Admin admin, List<Copier> copiers, String bootstrapServers, Runnable loseBroker) throws Exception {
        try (NumberedLoad load = NumberedLoad.start(bootstrapServers, TOPIC, PARTITIONS);
                KafkaConsumer<Integer, Integer> consumer = NumberedLoad.consumer(bootstrapServers, Map.of())) {
            load.awaitMore(500);
            copiers.forEach(Copier::awaitCopies);
            loseBroker.run();
            load.awaitMore(500);
            load.stop();
            for (Copier copier : copiers) {
                copier.assertCopied(load, admin);
            }
            assertThat(admin.listTransactions().all().get())
                    .extracting(TransactionListing::transactionalId)
                    .containsExactlyInAnyOrderElementsOf(protocols().stream()
                            .map(protocol -> "copier-" + protocol)
                            .toList());

            assertThat(consumer.partitionsFor(TOPIC))
                    .extracting(PartitionInfo::partition)
                    .containsExactlyInAnyOrder(0, 1, 2);
            consumer.assign(ALL);
            load.assertReadOnceInOrder(consumer);
            assertThat(ALL.stream().mapToLong(consumer::position).sum()).isEqualTo(load.sentCount());
            consumer.seek(ALL.get(0), 10);
            assertThat(consumer.beginningOffsets(ALL).values()).containsOnly(0L);
            assertThat(consumer.offsetsForTimes(Map.of(ALL.get(0), 0L))
                            .get(ALL.get(0))
                            .offset())
                    .isZero();
            return load.sentCount();
        }
    }

    private static long endOffsets(Admin admin) throws Exception {
        long sum = 0;
        for (TopicPartition partition : ALL) {
            ListOffsetsResultInfo end = admin.listOffsets(Map.of(partition, OffsetSpec.latest()))
                    .partitionResult(partition)
                    .get();
            sum += end.offset();
        }
        return sum;
    }

    private static void delete(Admin admin) throws Exception {
        admin.deleteTopics(List.of(TOPIC)).all().get();
        assertThatThrownBy(() -> admin.deleteTopics(List.of(TOPIC)).all().get())
                .hasCauseInstanceOf(UnknownTopicOrPartitionException.class);
    }
}
