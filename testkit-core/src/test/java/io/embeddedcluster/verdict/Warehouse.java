package io.embeddedcluster.verdict;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.CommittedRecord;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** The styles in which a correct application reads its orders. Each style remembers what it has shipped, so it ships an order once. */
final class Warehouse {

    enum Style {
        COMMITS_AFTER_WORK,
        AUTO_COMMIT,
        CONSUMER_PROTOCOL,
        WITHOUT_A_GROUP,
        HANDS_OVER,
        HANDS_OVER_WITHOUT_A_COMMIT,
        REPLAYS,
        OFFSETS_ARE_RESET,
        BESIDE_AN_AUDITOR,
        COMMITS_IN_TRANSACTIONS
    }

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final String GROUP = "shipping";

    private final Cluster cluster;
    private final Style style;
    private final Diary diary;
    private final Consumer<String> ship;
    private final Set<String> shipped = new HashSet<>();

    Warehouse(Cluster cluster, Style style, Diary diary, Consumer<String> ship) {
        this.cluster = cluster;
        this.style = style;
        this.diary = diary;
        this.ship = ship;
    }

    void shipOrders() throws Exception {
        long end = cluster.records("orders").stream()
                        .mapToLong(CommittedRecord::offset)
                        .max()
                        .orElseThrow()
                + 1;
        switch (style) {
            case HANDS_OVER, HANDS_OVER_WITHOUT_A_COMMIT -> read("first", GROUP, end / 2);
            case BESIDE_AN_AUDITOR -> read("auditor", "audit", end);
            case REPLAYS -> read("first", GROUP, end);
            case OFFSETS_ARE_RESET -> {
                read("first", GROUP, end);
                reset();
            }
            default -> {}
        }
        read("last", GROUP, end);
    }

    /** A consumer whose goodbye is lost stays a member for some time, and the coordinator refuses the reset until then. */
    private void reset() throws Exception {
        cluster.await()
                .until(
                        "the group is empty",
                        () -> cluster.group(GROUP).members().isEmpty());
        try (Admin admin = Admin.create(cluster.clientProperties())) {
            admin.alterConsumerGroupOffsets(GROUP, Map.of(ORDERS, new OffsetAndMetadata(0)))
                    .all()
                    .get();
        }
        diary.hasRewound = true;
    }

    private void read(String client, String group, long end) {
        try (KafkaConsumer<byte[], String> consumer = consumer(client, group);
                KafkaProducer<String, String> billing = billing()) {
            if (style == Style.WITHOUT_A_GROUP) {
                consumer.assign(List.of(ORDERS));
            } else {
                consumer.subscribe(
                        List.of("orders"), listener(consumer, style == Style.REPLAYS && client.equals("last")));
            }
            if (style == Style.COMMITS_IN_TRANSACTIONS) {
                billing.initTransactions();
            }
            long next = 0;
            while (next < end) {
                for (ConsumerRecord<byte[], String> order : consumer.poll(Duration.ofMillis(20))) {
                    if (group.equals(GROUP) && shipped.add(order.value())) {
                        ship.accept(order.value());
                    }
                    next = order.offset() + 1;
                    commit(client, consumer, billing, next);
                }
            }
        }
    }

    private ConsumerRebalanceListener listener(KafkaConsumer<?, ?> consumer, boolean rewinds) {
        return new ConsumerRebalanceListener() {
            @Override
            public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
                if (rewinds) {
                    consumer.seekToBeginning(partitions);
                    diary.hasRewound = true;
                }
            }

            @Override
            public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
                // Each order is committed already.
            }
        };
    }

    private void commit(String client, KafkaConsumer<?, ?> consumer, KafkaProducer<String, String> billing, long next) {
        Map<TopicPartition, OffsetAndMetadata> offsets = Map.of(ORDERS, new OffsetAndMetadata(next));
        if (style == Style.WITHOUT_A_GROUP || (style == Style.HANDS_OVER_WITHOUT_A_COMMIT && client.equals("first"))) {
            return;
        }
        if (style == Style.COMMITS_IN_TRANSACTIONS) {
            billing.beginTransaction();
            billing.sendOffsetsToTransaction(offsets, consumer.groupMetadata());
            billing.commitTransaction();
        } else if (style != Style.AUTO_COMMIT) {
            consumer.commitSync(offsets);
        }
        diary.committed.merge(client, next, Math::max);
    }

    private KafkaConsumer<byte[], String> consumer(String client, String group) {
        Properties settings = quick(client);
        if (style != Style.WITHOUT_A_GROUP) {
            settings.put("group.id", group);
        }
        settings.putAll(Map.of(
                "group.protocol",
                style == Style.CONSUMER_PROTOCOL ? "consumer" : "classic",
                "enable.auto.commit",
                String.valueOf(style == Style.AUTO_COMMIT),
                "isolation.level",
                group.equals(GROUP) ? "read_committed" : "read_uncommitted",
                "auto.offset.reset",
                "earliest",
                "max.poll.records",
                "1",
                "fetch.max.wait.ms",
                "20"));
        return new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new StringDeserializer());
    }

    private KafkaProducer<String, String> billing() {
        Properties settings = quick("billing");
        settings.put("transactional.id", "billing");
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    private Properties quick(String client) {
        Properties settings = cluster.clientProperties();
        settings.putAll(Map.of("client.id", client, "retry.backoff.ms", "10", "reconnect.backoff.ms", "10"));
        return settings;
    }
}
