package io.embeddedcluster.benchmark.peer;

import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;

/** Running servers in this JVM: brokers, or an ensemble. Threading: one thread. */
public interface Servers {

    /** {@return the addresses for a client: {@code host:port,…}} */
    String addresses();

    /** {@return what a Kafka client needs to connect} */
    default Map<String, Object> clientSettings() {
        return Map.of("bootstrap.servers", addresses());
    }

    /** {@return the value for the {@code schema.registry.url} of a client} */
    default String registryUrl() {
        throw new UnsupportedOperationException("these servers have no schema registry");
    }

    /** Creates a topic as a test of this project does. */
    default void createTopic(String name, int partitions, int replicationFactor) throws Exception {
        try (Admin admin = Admin.create(clientSettings())) {
            admin.createTopics(List.of(new NewTopic(name, partitions, (short) replicationFactor)))
                    .all()
                    .get();
        }
    }

    /**
     * Kills one server, without a shutdown.
     *
     * @param id the node id of a broker; for a ZooKeeper server, its position in {@link #addresses()}, from 0
     * @throws UnsupportedOperationException if there is only one server
     */
    default void kill(int id) throws Exception {
        throw new UnsupportedOperationException("nothing to go on with");
    }

    /** Starts a killed server again. */
    default void restart(int id) throws Exception {
        throw new UnsupportedOperationException("nothing was killed");
    }

    /** Closes all servers, as a test does. */
    void close() throws Exception;

    /** Makes the servers record what their clients do from now on. */
    default void startHistory() {
        throw new UnsupportedOperationException("only the testkit has a history");
    }
}
