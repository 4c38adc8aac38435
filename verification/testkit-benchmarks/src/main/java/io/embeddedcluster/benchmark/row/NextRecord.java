package io.embeddedcluster.benchmark.row;

import io.embeddedcluster.benchmark.peer.Peer;
import io.embeddedcluster.benchmark.peer.Servers;
import java.util.Arrays;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;

/** How long a later test of a JVM waits for a new broker and its first acknowledgement. Brokers without and with TLS take turns. */
final class NextRecord implements Measurement {

    private static final int STARTS = 20;

    @Override
    public void measure(Peer peer, Figures figures) throws Exception {
        long[] plaintextNanos = new long[STARTS];
        long[] tlsNanos = new long[STARTS];
        for (int i = 0; i < STARTS; i++) {
            plaintextNanos[i] = nanosToAcknowledgement(peer, Transport.PLAINTEXT);
            tlsNanos[i] = nanosToAcknowledgement(peer, Transport.TLS);
        }
        addWarmHalf(figures, Transport.PLAINTEXT, plaintextNanos);
        addWarmHalf(figures, Transport.TLS, tlsNanos);
    }

    private static void addWarmHalf(Figures figures, Transport transport, long[] nanos) {
        figures.addMedianMillis(
                transport.title("start to first acknowledgement") + ", warm",
                Arrays.copyOfRange(nanos, STARTS / 2, STARTS));
    }

    private static long nanosToAcknowledgement(Peer peer, Transport transport) throws Exception {
        long begin = System.nanoTime();
        Servers servers = transport.start(peer);
        servers.createTopic(KafkaClients.TOPIC, 1, peer.replicationFactor());
        try (KafkaProducer<byte[], byte[]> producer = KafkaClients.producer(servers, Map.of())) {
            KafkaClients.sendOneByOne(producer, 1);
            return System.nanoTime() - begin;
        } finally {
            servers.close();
        }
    }
}
