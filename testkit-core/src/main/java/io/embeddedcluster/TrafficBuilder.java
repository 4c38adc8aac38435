package io.embeddedcluster;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.engine.kafka.KafkaEngine;
import io.embeddedcluster.internal.traffic.TrafficConfigs;
import io.embeddedcluster.world.ClusterStateException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Describes the {@link Traffic} on one topic. Nothing is sent before {@link #start}.
 *
 * <p>Threading: one thread.
 */
public final class TrafficBuilder {

    private static final int DEFAULT_RATE = 1_000;
    /**
     * The number of records that the testkit's background traffic ({@code cluster.traffic(…)}) sends in a second. With a higher
     * number, {@code recordsPerSecond} throws an {@code IllegalArgumentException}.
     */
    @Limit("Checks")
    private static final int MAX_RATE = 100_000;

    private final TrafficTopic written;
    private final Map<String, Object> producerConfig = new HashMap<>();
    private Optional<Map<String, Object>> consumerConfig = Optional.empty();
    private TrafficTopic read;
    private int recordsPerSecond = DEFAULT_RATE;

    TrafficBuilder(Cluster cluster, KafkaEngine engine, String topic) {
        this.written = new TrafficTopic(cluster, engine, topic);
        this.read = written;
    }

    /**
     * Adds configs of the producer, such as the {@code Properties} of your application. Without them, the client has its defaults.
     *
     * <p>The traffic replaces the serializers. It also replaces {@code bootstrap.servers}, unless all addresses belong
     * to this cluster, so that test records never reach production. {@link #start} refuses a {@code transactional.id},
     * because the traffic sends no transactions.
     *
     * <p>If you give no {@code security.protocol}, login or trust store, both clients take these configs from
     * {@link Cluster#clientProperties()}.
     */
    public TrafficBuilder producerConfig(Map<?, ?> configs) {
        producerConfig.putAll(TrafficConfigs.copyOf(configs));
        return this;
    }

    /**
     * Adds configs of the consumer. Without this call, the consumer has {@code auto.offset.reset=earliest}, {@code
     * isolation.level=read_committed} and no group. With this call, it has the defaults of the client, as your application does.
     *
     * <p>The traffic replaces the deserializers, and {@code bootstrap.servers} as for the producer. A {@code group.id} gets a suffix, so
     * that the consumer takes no partition from your application. With a group, the consumer subscribes to the topic,
     * and commits its offsets.
     */
    public TrafficBuilder consumerConfig(Map<?, ?> configs) {
        Map<String, Object> all = consumerConfig.orElseGet(HashMap::new);
        all.putAll(TrafficConfigs.copyOf(configs));
        consumerConfig = Optional.of(all);
        return this;
    }

    /**
     * Lets the consumer read copies of the records, which a stream processor or MirrorMaker writes with the same values. The report then
     * judges the whole way of each record.
     *
     * @param cluster the cluster of the traffic, or another cluster
     * @throws IllegalArgumentException if there is no such topic
     */
    public TrafficBuilder readFrom(Cluster cluster, String topic) {
        read = new TrafficTopic(cluster, cluster.topicViews().engine(), Objects.requireNonNull(topic, "topic"));
        return this;
    }

    /**
     * Sets how many records the producer sends per second, to all partitions together. A traffic can have one million records.
     *
     * @param count from 1 to 100,000; 1,000 by default
     */
    public TrafficBuilder recordsPerSecond(int count) {
        if (count < 1 || count > MAX_RATE) {
            throw new IllegalArgumentException("recordsPerSecond: " + count + " (expected: 1 to " + MAX_RATE + ")");
        }
        recordsPerSecond = count;
        return this;
    }

    /**
     * Starts the producer and the consumer, and waits up to 30 seconds for a record of each partition. So a traffic has always sent something.
     *
     * @throws IllegalArgumentException if a client refuses a config
     * @throws IllegalStateException if the class path lacks {@code kafka-clients}
     * @throws ClusterStateException if no record has arrived in time, or if a client has an error that no retry can mend
     */
    public Traffic start() {
        requireClient();
        return Traffic.start(new Traffic.Spec(
                written,
                read,
                new HashMap<>(producerConfig),
                new HashMap<>(consumerConfig.orElse(TrafficConfigs.SAFE_CONSUMER)),
                recordsPerSecond));
    }

    private static void requireClient() {
        try {
            Class.forName("org.apache.kafka.clients.producer.KafkaProducer", false, Traffic.class.getClassLoader());
        } catch (ClassNotFoundException missing) {
            throw new IllegalStateException(
                    "traffic needs Kafka's client (expected: the dependency org.apache.kafka:kafka-clients)", missing);
        }
    }
}
