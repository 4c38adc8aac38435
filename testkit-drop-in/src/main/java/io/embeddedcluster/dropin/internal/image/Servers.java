package io.embeddedcluster.dropin.internal.image;

import io.embeddedcluster.dropin.internal.command.Invocation;
import io.embeddedcluster.dropin.internal.command.Output;
import io.embeddedcluster.dropin.internal.command.Program;
import io.embeddedcluster.dropin.internal.command.Shell;
import io.embeddedcluster.dropin.internal.served.RefusedPartException;
import io.embeddedcluster.dropin.internal.served.Served;
import io.embeddedcluster.internal.engine.NodeControl;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.junit.cluster.NodeRecovery;
import io.embeddedcluster.world.RunningCluster;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The servers that run instead of one container. Threading: one thread at a time. */
public interface Servers extends AutoCloseable {

    /** {@return what the servers are, as in {@code Kafka 3.6}} */
    String description();

    /** {@return the cluster; empty for a database, and for a helper such as Toxiproxy} */
    Optional<RunningCluster> cluster();

    /** {@return the nodes of this container, which its pause freezes} */
    default List<NodeControl> nodes() {
        return cluster()
                .map(running -> List.<NodeControl>copyOf(
                        ClusterParts.of(running).engine().nodes()))
                .orElse(List.of());
    }

    /** {@return the address on this machine for each port of the container} */
    Map<Integer, String> addresses();

    /** {@return the lines of the real server's log for which tests wait} */
    List<String> log();

    /**
     * Takes a file that the test copies into the running container.
     *
     * @throws IllegalArgumentException if the servers cannot act on the file
     */
    default void receive(String path, String text) {
        throw new RefusedPartException(
                "the file " + path + " (expected: no file for a running container)", List.of(path));
    }

    /** {@return the programs that a test can run inside the container, by their names} */
    default Map<String, Program> programs() {
        return Map.of();
    }

    /** As {@link Shell#run}. */
    default Output execute(List<String> command, Invocation.Inside inside) {
        return new Shell(programs()).run(command, inside);
    }

    /** {@return whether other containers have nodes in the same cluster} */
    default boolean isShared() {
        return false;
    }

    /** {@return whether the servers advertise their own ports, which a test then looks up among the published ports} */
    default boolean namesOwnPorts() {
        return false;
    }

    /** {@return whether the connections to this port must end when new servers replace these servers} The JDK shares its HTTP connections between all clients. */
    default boolean hasSharedConnections(int port) {
        return false;
    }

    /** Starts the nodes again after a stop of the container. */
    default void restart() {
        cluster().ifPresent(running -> new NodeRecovery(running).recover());
    }

    @Override
    default void close() {
        cluster().ifPresent(Served::close);
    }
}
