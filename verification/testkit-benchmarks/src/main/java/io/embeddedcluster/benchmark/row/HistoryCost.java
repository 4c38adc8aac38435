package io.embeddedcluster.benchmark.row;

import io.embeddedcluster.benchmark.peer.Peer;
import io.embeddedcluster.benchmark.peer.Servers;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;

/** How much longer the same work takes with a history. A cluster with a history and a cluster without it take turns in one JVM. */
final class HistoryCost implements Measurement {

    private static final List<String> WORK = List.of("producing", "consuming", "sending one by one");
    private static final int WARM_UP_ROUNDS = 30;
    private static final int ROUNDS = 151;
    private static final int SINGLE_RECORDS = 100;

    private final Rates rates = new Rates(100, 30_000, Transport.PLAINTEXT);

    @Override
    public void measure(Peer peer, Figures figures) throws Exception {
        Servers plain = peer.start();
        Servers recorded = peer.start();
        recorded.startHistory();
        double[][] ratios = new double[WORK.size()][ROUNDS];
        try (Clients without = new Clients(plain, peer);
                Clients with = new Clients(recorded, peer)) {
            for (int round = -WARM_UP_ROUNDS; round < ROUNDS; round++) {
                boolean isPlainFirst = round % 2 == 0;
                long[] first = (isPlainFirst ? without : with).nanosOfWork(round);
                long[] second = (isPlainFirst ? with : without).nanosOfWork(round);
                for (int work = 0; round >= 0 && work < WORK.size(); work++) {
                    double ratio = second[work] / (double) first[work];
                    ratios[work][round] = isPlainFirst ? ratio : 1 / ratio;
                }
            }
        }
        for (int work = 0; work < WORK.size(); work++) {
            Arrays.sort(ratios[work]);
            figures.add(
                    "time for " + WORK.get(work) + " with a history, of the time without",
                    Unit.PERCENT,
                    100 * ratios[work][ROUNDS / 2]);
        }
    }

    private final class Clients implements AutoCloseable {

        private final Servers servers;
        private final int replicationFactor;
        private final Admin admin;
        private final KafkaProducer<byte[], byte[]> batching;
        private final KafkaProducer<byte[], byte[]> single;

        Clients(Servers servers, Peer peer) throws Exception {
            this.servers = servers;
            replicationFactor = peer.replicationFactor();
            servers.createTopic(KafkaClients.TOPIC, 1, replicationFactor);
            admin = KafkaClients.admin(servers);
            batching = KafkaClients.producer(servers, Map.of());
            single = KafkaClients.producer(servers, Map.of("linger.ms", 0));
        }

        /** {@return the time of each kind of {@link #WORK}} */
        long[] nanosOfWork(int round) throws Exception {
            String topic = "round" + round;
            servers.createTopic(topic, Rates.PARTITIONS, replicationFactor);
            Rates.writeFirst(batching, topic);
            long produceNanos = rates.produce(batching, topic);
            long consumeNanos = rates.consume(servers, topic);
            admin.deleteTopics(List.of(topic)).all().get();
            long begin = System.nanoTime();
            KafkaClients.sendOneByOne(single, SINGLE_RECORDS);
            return new long[] {produceNanos, consumeNanos, System.nanoTime() - begin};
        }

        @Override
        public void close() {
            single.close();
            batching.close();
            admin.close();
        }
    }
}
