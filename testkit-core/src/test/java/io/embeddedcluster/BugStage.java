package io.embeddedcluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * A cluster for a scenario of {@link BugScenarios}, and its clients. The topic has two replicas on three brokers, so that one broker always
 * answers.
 */
final class BugStage implements AutoCloseable {

    static final String TOPIC = "orders";
    static final TopicPartition ORDERS = new TopicPartition(TOPIC, 0);
    static final String GROUP = "shipping";

    private static final Duration POLL = Duration.ofMillis(10);

    /** How long correct brokers get to do what brokers with a bug do. */
    private static final Duration CHANCE = Duration.ofMillis(200);

    final Cluster cluster;
    private final boolean hasBug;
    private final List<Runnable> closings = new ArrayList<>();

    BugStage(long seed, boolean hasBug, boolean hasHistory) {
        this.hasBug = hasBug;
        cluster = Cluster.builder()
                .brokers(3)
                .seed(seed)
                .history(hasHistory)
                .brokerConfig("replica.lag.time.max.ms", "60000") // a follower that is cut off stays in sync
                .brokerConfig("offsets.topic.num.partitions", "1")
                .brokerConfig("transaction.state.log.num.partitions", "1")
                .start();
    }

    void createTopic(int partitions, int minInsyncReplicas) {
        cluster.createTopic(
                TopicSpec.of(TOPIC, partitions, 2).withConfig("min.insync.replicas", "" + minInsyncReplicas));
    }

    Broker leader() {
        return cluster.leaderOf(TOPIC, 0);
    }

    Broker followerOf(Broker leader) {
        return partition().replicas().stream()
                .map(replica -> cluster.broker(replica.broker()))
                .filter(broker -> !broker.equals(leader))
                .findFirst()
                .orElseThrow();
    }

    PartitionView partition() {
        return cluster.topic(TOPIC).partitions().get(0);
    }

    KafkaProducer<String, String> producer(String... configs) {
        Properties properties = properties(configs);
        properties.putIfAbsent("linger.ms", "0");
        KafkaProducer<String, String> producer =
                new KafkaProducer<>(properties, new StringSerializer(), new StringSerializer());
        closings.add(() -> producer.close(Duration.ZERO));
        return producer;
    }

    /** {@return a producer that has begun a transaction} */
    KafkaProducer<String, String> transaction() {
        KafkaProducer<String, String> producer = producer("transactional.id=shop");
        producer.initTransactions();
        producer.beginTransaction();
        return producer;
    }

    KafkaConsumer<String, String> consumer(String... configs) {
        Properties properties = properties(configs);
        properties.putAll(
                Map.of("auto.offset.reset", "earliest", "enable.auto.commit", "false", "fetch.max.wait.ms", "10"));
        KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(properties, new StringDeserializer(), new StringDeserializer());
        closings.add(consumer::close);
        return consumer;
    }

    /** {@return a consumer of the partition that is in no group} */
    KafkaConsumer<String, String> reader(String... configs) {
        KafkaConsumer<String, String> consumer = consumer(configs);
        consumer.assign(List.of(ORDERS));
        return consumer;
    }

    Admin admin() {
        Admin admin = Admin.create(properties());
        closings.add(() -> admin.close(Duration.ZERO));
        return admin;
    }

    private Properties properties(String... configs) {
        Properties properties = cluster.clientProperties();
        properties.putAll(Map.of("retry.backoff.ms", "20", "reconnect.backoff.max.ms", "100"));
        Stream.of(configs)
                .map(config -> config.split("=", 2))
                .forEach(config -> properties.setProperty(config[0], config[1]));
        return properties;
    }

    static Future<?> send(KafkaProducer<String, String> producer, String order) {
        return producer.send(new ProducerRecord<>(TOPIC, 0, null, order));
    }

    static boolean getsRecords(KafkaConsumer<String, String> consumer) {
        return !consumer.poll(POLL).isEmpty();
    }

    /** Polls the consumers until the condition holds. */
    void pollUntil(BooleanSupplier condition, List<KafkaConsumer<String, String>> consumers) {
        await(() -> {
            consumers.forEach(consumer -> consumer.poll(POLL));
            return condition.getAsBoolean();
        });
    }

    void await(BooleanSupplier condition) {
        cluster.await().until("the next step of the scenario", condition);
    }

    /** Waits for something that only brokers with the bug do. Without the bug, the scenario goes on after a short time. */
    void awaitBug(BooleanSupplier condition) {
        long endNanos = System.nanoTime() + CHANCE.toNanos();
        await(() -> condition.getAsBoolean() || (!hasBug && System.nanoTime() > endNanos));
    }

    /** Starts all brokers that are down, and waits until the topic is in sync. */
    void recover() {
        cluster.faults().heal();
        cluster.brokers().stream().filter(broker -> !broker.isRunning()).forEach(Broker::start);
        cluster.brokers().forEach(cluster.await()::registered);
        cluster.topics().forEach(topic -> cluster.await().topic(topic.name()).isFullyInSync());
    }

    @Override
    public void close() {
        try (cluster) {
            closings.forEach(Runnable::run);
        }
    }
}
