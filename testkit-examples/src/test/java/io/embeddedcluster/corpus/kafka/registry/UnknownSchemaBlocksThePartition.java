package io.embeddedcluster.corpus.kafka.registry;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.errors.RecordDeserializationException;

/**
 * The consumer parks a damaged record for a clerk, but tries again after each error of the registry, also if the schema is gone for good.
 *
 * @see <a href="https://github.com/Apicurio/apicurio-registry/issues/8891">Apicurio/apicurio-registry#8891</a>
 *     The report differs: Apicurio's deserializer, and a consumer that leaves its group at each attempt.
 */
class UnknownSchemaBlocksThePartition extends OrderReader {

    private final Set<String> handled = ConcurrentHashMap.newKeySet();

    @Override
    boolean givesUp(RecordDeserializationException failure) {
        return isWrong ? !(failure.getCause().getCause() instanceof IOException) : !OrderDeserializer.isOutage(failure);
    }

    @ExploreTest(also = "lose-data")
    void eachOrderIsShippedOrParked(World world, Cluster cluster, KafkaProducer<String, byte[]> shop) {
        world.application("shipper", 1, instance -> start(instance.properties(), handled::add, handled::add));

        placeOrders(cluster, shop);

        world.await().until("all orders are shipped or parked", () -> handled.size() >= ORDERS.size());
    }
}
