package io.embeddedcluster.internal.engine.real;

import io.embeddedcluster.internal.host.UninterruptibleWait;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.RangeAssignor;
import org.apache.kafka.clients.consumer.RoundRobinAssignor;
import org.apache.kafka.clients.consumer.StickyAssignor;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** A consumer that takes its share of the partitions of a real group, and commits nothing. Threading: its own thread; any thread can let it leave. */
final class IdleMember {

    private static final AtomicLong NUMBERS = new AtomicLong();
    private static final Duration POLL = Duration.ofMillis(50);
    private static final Duration LIMIT = Duration.ofSeconds(10);
    private static final Map<String, Class<?>> ASSIGNORS = Map.of(
            "range",
            RangeAssignor.class,
            "roundrobin",
            RoundRobinAssignor.class,
            "sticky",
            StickyAssignor.class,
            "cooperative-sticky",
            CooperativeStickyAssignor.class);

    private final String clientId = "visitor-" + NUMBERS.incrementAndGet();
    private final Thread thread;
    private volatile boolean isLeaving;

    private IdleMember(Map<String, Object> settings, Set<String> topics) {
        settings.put("client.id", clientId);
        thread = new Thread(() -> stay(settings, topics), "embedded-cluster-member");
        thread.setDaemon(true);
        thread.start();
    }

    /** {@return the new member; empty unless the members of the group are plain consumers that have partitions} */
    static Optional<IdleMember> join(ConsumerGroupDescription group, boolean isClassic, String addresses) {
        Set<String> topics = group.members().stream()
                .flatMap(member -> member.assignment().topicPartitions().stream())
                .map(TopicPartition::topic)
                .collect(Collectors.toSet());
        Map<String, Object> settings = new HashMap<>(
                Map.of("bootstrap.servers", addresses, "group.id", group.groupId(), "enable.auto.commit", false));
        if (topics.isEmpty() || (isClassic && !ASSIGNORS.containsKey(group.partitionAssignor()))) {
            return Optional.empty();
        }
        settings.putAll(
                isClassic
                        ? Map.of(
                                "partition.assignment.strategy",
                                List.of(ASSIGNORS.get(group.partitionAssignor())),
                                "heartbeat.interval.ms",
                                100)
                        : Map.of("group.protocol", "consumer"));
        return Optional.of(new IdleMember(settings, topics));
    }

    private void stay(Map<String, Object> settings, Set<String> topics) {
        try (KafkaConsumer<byte[], byte[]> consumer =
                new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.subscribe(topics);
            while (!isLeaving) {
                ConsumerRecords<byte[], byte[]> unusedRecords = consumer.poll(POLL);
                consumer.pause(consumer.assignment());
            }
        }
    }

    String clientId() {
        return clientId;
    }

    void leave() {
        isLeaving = true;
        UninterruptibleWait.onEndOf(thread, LIMIT);
    }
}
