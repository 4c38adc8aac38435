package io.embeddedcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.embeddedcluster.fixture.JvmHoldings;
import io.embeddedcluster.support.LiveHeap;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Goal: a closed cluster leaves nothing behind. Method: starts, uses and closes many clusters in one JVM, and compares the resources of the
 * JVM. The build runs this with Netty's highest level of leak detection, which writes to the log.
 */
@Isolated("it counts the threads and the memory of this JVM")
@Tag("slow")
class ManyClustersTest {

    private static final int CLUSTERS = 100;
    private static final int WARM_UP_CLUSTERS = 10;
    private static final long DIRECT_GROWTH_LIMIT_BYTES = 1L << 20;
    private static final long HEAP_GROWTH_LIMIT_BYTES = 8L << 20;

    @Test
    void hundredClustersLeaveNoThreadPortOrHeapBehind() throws Exception {
        for (int i = 0; i < WARM_UP_CLUSTERS; i++) {
            useOne();
        }
        Set<Thread> threadsBefore = JvmHoldings.threads();
        long heapBefore = LiveHeap.bytes();
        long directBefore = JvmHoldings.directBytes();
        long filesBefore = JvmHoldings.openFiles();

        List<Integer> lastPorts = List.of();
        for (int i = 0; i < CLUSTERS; i++) {
            lastPorts = useOne();
        }

        // A Netty thread reports the end of the event loops. It ends itself after another second.
        await().pollInSameThread()
                .untilAsserted(() -> assertThat(JvmHoldings.threads()).isSubsetOf(threadsBefore));
        assertThat(JvmHoldings.openFiles() - filesBefore)
                .as("growth of open files")
                .isLessThan(CLUSTERS / 2);
        assertThat(JvmHoldings.directBytes() - directBefore)
                .as("growth of direct memory in bytes")
                .isLessThan(DIRECT_GROWTH_LIMIT_BYTES);
        assertThat(LiveHeap.bytes() - heapBefore)
                .as("growth of the heap in bytes")
                .isLessThan(HEAP_GROWTH_LIMIT_BYTES);
        for (int port : lastPorts) {
            assertCanBeBound(port);
        }
    }

    @Test
    void furtherClusterNeedsOneThreadForAllItsNodes() {
        List<Cluster> clusters = new ArrayList<>();
        try {
            clusters.add(Cluster.builder().brokers(3).quorum(3).start());
            Set<Thread> withTheFirst = JvmHoldings.threads();
            clusters.add(Cluster.builder().brokers(3).quorum(3).start());
            clusters.add(Cluster.builder().brokers(3).quorum(3).start());

            assertThat(JvmHoldings.threads())
                    .filteredOn(thread -> !withTheFirst.contains(thread))
                    .hasSize(2);
            assertThat(clusters.stream().map(Cluster::bootstrapServers)).doesNotHaveDuplicates();
        } finally {
            clusters.forEach(Cluster::close);
        }
    }

    private static List<Integer> useOne() throws Exception {
        try (Cluster cluster = Cluster.builder()
                .brokers(3)
                .quorum(3)
                .topic(TopicSpec.of("orders", 1, 3))
                .start()) {
            try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                    Map.of(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, cluster.bootstrapServers()),
                    new StringSerializer(),
                    new StringSerializer())) {
                producer.send(new ProducerRecord<>("orders", "key", "value")).get(30, TimeUnit.SECONDS);
            }
            assertThat(cluster.records("orders")).hasSize(1);
            return Stream.concat(cluster.brokers().stream(), cluster.quorum().stream())
                    .map(node -> Integer.parseInt(
                            node.address().substring(node.address().indexOf(':') + 1)))
                    .toList();
        }
    }

    private static void assertCanBeBound(int port) throws IOException {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            assertThat(socket.isBound()).isTrue();
        }
    }
}
