package io.embeddedcluster.corpus.kafka;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.corpus.Worker;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * The shop puts a change that it could not send behind the later changes of the same cart. The twin sends this change again before the later changes.
 *
 * @see <a href="https://github.com/akka/alpakka-kafka/issues/295">akka/alpakka-kafka#295</a>
 *     The report differs: a stream flushes the later records after a failed send.
 */
@EmbeddedCluster(topics = @Topic(name = "carts", partitions = 1))
class FailedSendIsRepeatedLater extends Entry {

    private static final List<String> CHANGES = List.of("opened", "filled", "paid", "closed");

    @ExploreTest
    void changesKeepTheirOrder(World world, Cluster cluster) {
        world.application("shop", 1, instance -> {
            KafkaProducer<String, String> producer = Clients.producer(instance.properties());
            Deque<String> unsent = new ArrayDeque<>(CHANGES);
            return new Worker(() -> sendNext(producer, unsent), producer);
        });

        world.await()
                .until(
                        "the changes are stored in their order",
                        () -> stored(cluster).equals(CHANGES));
    }

    private void sendNext(KafkaProducer<String, String> producer, Deque<String> unsent) throws InterruptedException {
        work(10);
        String change = unsent.poll();
        try {
            if (change != null) {
                producer.send(new ProducerRecord<>("carts", "cart-7", change)).get();
            }
        } catch (ExecutionException refused) {
            // tag::mistake[]
            if (isWrong) {
                unsent.addLast(change); // the later changes go first
            } else {
                unsent.addFirst(change);
            }
            // end::mistake[]
        }
    }

    private static List<String> stored(Cluster cluster) {
        return cluster.records("carts").stream()
                .flatMap(change -> change.valueText().stream())
                .distinct()
                .toList();
    }
}
