package io.embeddedcluster.benchmark.row;

import io.embeddedcluster.benchmark.peer.Peer;
import io.embeddedcluster.benchmark.peer.Servers;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;

/** How many records a share consumer can get and accept in a second, and how long it waits for the answer to one acknowledgement. */
final class Acknowledging implements Measurement {

    private static final String GROUP = "workers";
    private static final int ROUNDS = 5;
    private static final int RECORDS_PER_ROUND = 50_000;
    private static final int SINGLE_RECORDS = 500;

    @Override
    public void measure(Peer peer, Figures figures) throws Exception {
        Servers servers = peer.start();
        servers.createTopic(KafkaClients.TOPIC, 1, peer.replicationFactor());
        ShareGroups.startAtTheBeginning(servers, List.of(GROUP));
        try (KafkaProducer<byte[], byte[]> producer = KafkaClients.producer(servers, Map.of());
                KafkaShareConsumer<byte[], byte[]> consumer = ShareGroups.member(servers, GROUP)) {
            oneRecordNanos(producer, consumer); // joins the group
            long[] roundNanos = new long[ROUNDS];
            Arrays.setAll(roundNanos, round -> roundNanos(producer, consumer));
            double seconds = Figures.percentile(50, roundNanos) / (double) TimeUnit.SECONDS.toNanos(1);
            figures.add("consumed and accepted records of 100 B", Unit.PER_SECOND, RECORDS_PER_ROUND / seconds);
            long[] nanos = new long[SINGLE_RECORDS];
            for (int i = 0; i < SINGLE_RECORDS; i++) {
                nanos[i] = oneRecordNanos(producer, consumer);
            }
            figures.addPercentileMicros("acknowledgement of one record", nanos);
        }
    }

    /** Each poll accepts the records of the poll before it. */
    private static long roundNanos(
            KafkaProducer<byte[], byte[]> producer, KafkaShareConsumer<byte[], byte[]> consumer) {
        for (int i = 0; i < RECORDS_PER_ROUND; i++) {
            producer.send(new ProducerRecord<>(KafkaClients.TOPIC, new byte[100]));
        }
        producer.flush();
        long begin = System.nanoTime();
        int read = 0;
        while (read < RECORDS_PER_ROUND) {
            read += ShareGroups.awaitRecords(consumer);
        }
        commit(consumer);
        return System.nanoTime() - begin;
    }

    private static long oneRecordNanos(
            KafkaProducer<byte[], byte[]> producer, KafkaShareConsumer<byte[], byte[]> consumer) throws Exception {
        KafkaClients.sendOneByOne(producer, 1);
        ShareGroups.awaitRecords(consumer);
        long begin = System.nanoTime();
        commit(consumer);
        return System.nanoTime() - begin;
    }

    private static void commit(KafkaShareConsumer<byte[], byte[]> consumer) {
        for (Optional<KafkaException> refusal : consumer.commitSync().values()) {
            if (refusal.isPresent()) {
                throw refusal.get();
            }
        }
    }
}
