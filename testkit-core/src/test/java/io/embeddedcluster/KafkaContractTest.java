package io.embeddedcluster;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.KafkaRequest;
import io.embeddedcluster.fault.RequestFaults;
import io.embeddedcluster.support.SystemContract;
import io.embeddedcluster.world.ReplicaSet;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class KafkaContractTest extends SystemContract<Cluster> {

    @Override
    protected boolean appendsToQueue() {
        return false;
    }

    @Override
    protected Cluster start() {
        return Cluster.builder()
                .brokers(3)
                .quorum(3)
                .topic(TopicSpec.of("list", 1, 3).withConfig("min.insync.replicas", "2"))
                .start();
    }

    @Override
    protected Optional<ReplicaSet> replicaSet(Cluster cluster) {
        return Optional.of(cluster.replicaSet("list", 0));
    }

    @Override
    protected ClusterNode receiver(Cluster cluster) {
        return cluster.await().leaderOf("list", 0).exists();
    }

    @Override
    protected RequestFaults<?> appends(Cluster cluster, ClusterNode node) {
        return cluster.faults().on((Broker) node).request(KafkaRequest.PRODUCE);
    }

    @Override
    protected Client connect(Cluster cluster) {
        Properties settings = cluster.clientProperties();
        settings.putAll(Map.of(
                "retries",
                "0",
                "enable.idempotence",
                "false",
                "linger.ms",
                "0",
                "request.timeout.ms",
                "500",
                "delivery.timeout.ms",
                "1000",
                "max.block.ms",
                "1000",
                "retry.backoff.ms",
                "10",
                "reconnect.backoff.max.ms",
                "50"));
        KafkaProducer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        return new Client() {
            @Override
            public boolean append(String value) {
                return isConfirmed(producer.send(new ProducerRecord<>("list", value)));
            }

            @Override
            public List<String> stored() {
                return cluster.records("list").stream()
                        .map(record -> record.valueText().orElseThrow())
                        .toList();
            }

            @Override
            public void close() {
                producer.close(Duration.ZERO);
            }
        };
    }

    private static boolean isConfirmed(Future<?> answer) {
        try {
            answer.get();
            return true;
        } catch (ExecutionException unknown) {
            return false;
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
