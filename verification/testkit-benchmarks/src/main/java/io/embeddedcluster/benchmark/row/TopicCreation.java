package io.embeddedcluster.benchmark.row;

import io.embeddedcluster.benchmark.peer.Peer;
import io.embeddedcluster.benchmark.peer.Servers;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/**
 * How long an administrator waits for the first topic, and for later ones. The client first sends a different request, so that its classes
 * are loaded. Otherwise the comparison would be unfair, because a real broker has already loaded most of them into the same JVM.
 */
final class TopicCreation implements Measurement {

    private static final int TOPICS = 10;
    private static final Duration LIMIT = Duration.ofMinutes(1);

    /** The last topics, whose median counts. A single one would show whether the JVM has just collected garbage. */
    private static final int LATER = 3;

    /** Brokers delete the logs of a topic after they have answered the request. They get this time before each later topic. */
    private static final long TIDYING_SECONDS = 1;

    private final int partitions;

    TopicCreation(int partitions) {
        this.partitions = partitions;
    }

    @Override
    public void measure(Peer peer, Figures figures) throws Exception {
        Servers servers = peer.start();
        try (Admin admin = KafkaClients.admin(servers)) {
            admin.describeCluster().nodes().get();
            long[] nanos = new long[TOPICS];
            long servedNanos = 0;
            for (int i = 0; i < TOPICS; i++) {
                String topic = KafkaClients.TOPIC + "-" + i;
                if (i >= TOPICS - LATER) {
                    TimeUnit.SECONDS.sleep(TIDYING_SECONDS);
                }
                long begin = System.nanoTime();
                admin.createTopics(List.of(new NewTopic(topic, partitions, (short) peer.replicationFactor())))
                        .all()
                        .get();
                nanos[i] = System.nanoTime() - begin;
                if (i == 0) {
                    Waiting.until("all partitions serve", LIMIT, () -> isServed(admin, topic));
                    servedNanos = System.nanoTime() - begin;
                }
                admin.deleteTopics(List.of(topic)).all().get();
            }
            figures.addMedianMillis("topic with partitions: " + partitions, nanos[0]);
            figures.addMedianMillis("topic with partitions: " + partitions + ", until all leaders serve", servedNanos);
            figures.addMedianMillis(
                    "topic with partitions: " + partitions + ", later",
                    Arrays.copyOfRange(nanos, TOPICS - LATER, TOPICS));
        }
    }

    /** The controller can answer before the leaders have opened their logs. */
    private boolean isServed(Admin admin, String topic) throws InterruptedException {
        Map<TopicPartition, OffsetSpec> ends = new HashMap<>();
        for (int partition = 0; partition < partitions; partition++) {
            ends.put(new TopicPartition(topic, partition), OffsetSpec.latest());
        }
        try {
            admin.listOffsets(ends).all().get();
            return true;
        } catch (ExecutionException notYet) {
            return false;
        }
    }
}
