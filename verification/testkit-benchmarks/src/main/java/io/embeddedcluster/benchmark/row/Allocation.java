package io.embeddedcluster.benchmark.row;

import com.sun.management.ThreadMXBean;
import io.embeddedcluster.benchmark.peer.Peer;
import io.embeddedcluster.benchmark.peer.Servers;
import java.lang.management.ManagementFactory;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;

/** How much memory the brokers allocate for each acknowledged record. The memory of the client does not count. */
final class Allocation implements Measurement {

    private static final int WARM_UP = 3_000;
    private static final int RECORDS = 3_000;
    private static final String CLIENT_THREAD = "kafka-producer-network-thread";

    private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    @Override
    public void measure(Peer peer, Figures figures) throws Exception {
        Servers servers = peer.start();
        servers.createTopic(KafkaClients.TOPIC, 1, peer.replicationFactor());
        try (KafkaProducer<byte[], byte[]> producer = KafkaClients.producer(servers, Map.of("linger.ms", 0))) {
            KafkaClients.sendOneByOne(producer, WARM_UP);
            long before = allocatedByServers();
            KafkaClients.sendOneByOne(producer, RECORDS);
            figures.add(
                    "allocated per acknowledgement", Unit.BYTES, (allocatedByServers() - before) / (double) RECORDS);
        }
    }

    private long allocatedByServers() {
        long[] ids = Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread != Thread.currentThread())
                .filter(thread -> !thread.getName().startsWith(CLIENT_THREAD))
                .mapToLong(Thread::threadId)
                .toArray();
        long sum = 0;
        for (long bytes : threads.getThreadAllocatedBytes(ids)) {
            sum += Math.max(0, bytes); // -1 for a thread that has ended
        }
        return sum;
    }
}
