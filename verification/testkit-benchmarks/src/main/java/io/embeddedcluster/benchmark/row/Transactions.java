package io.embeddedcluster.benchmark.row;

import io.embeddedcluster.benchmark.peer.Peer;
import io.embeddedcluster.benchmark.peer.Servers;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** How long a transaction of a hundred records takes, from its begin to its commit. */
final class Transactions implements Measurement {

    private static final int WARM_UP = 300;
    private static final int TRANSACTIONS = 300;
    private static final int RECORDS = 100;

    @Override
    public void measure(Peer peer, Figures figures) throws Exception {
        Servers servers = peer.start();
        servers.createTopic(KafkaClients.TOPIC, 3, peer.replicationFactor());
        long[] nanos = new long[TRANSACTIONS];
        try (KafkaProducer<byte[], byte[]> producer =
                KafkaClients.producer(servers, Map.of("transactional.id", "payments"))) {
            producer.initTransactions();
            for (int i = -WARM_UP; i < TRANSACTIONS; i++) {
                long begin = System.nanoTime();
                producer.beginTransaction();
                for (int record = 0; record < RECORDS; record++) {
                    producer.send(new ProducerRecord<>(KafkaClients.TOPIC, new byte[100]));
                }
                producer.commitTransaction();
                if (i >= 0) {
                    nanos[i] = System.nanoTime() - begin;
                }
            }
        }
        figures.addMedianMillis("transaction of " + RECORDS + " records", nanos);
    }
}
