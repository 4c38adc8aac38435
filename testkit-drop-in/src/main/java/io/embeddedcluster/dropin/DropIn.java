package io.embeddedcluster.dropin;

import io.embeddedcluster.dropin.internal.served.Served;
import io.embeddedcluster.world.RunningCluster;
import io.embeddedcluster.world.World;

/**
 * The handles of the servers that stand in for the containers and the {@code @EmbeddedKafka} of a test. A test needs them only to inject faults itself.
 * The faults end with the test, and those of a {@code @BeforeAll} method with its class.
 *
 * <p>If your project uses this class, the testkit assumes that you want to inject faults into its own servers. A Redis or Valkey container then no
 * longer stays in Docker because of its release. The testkit looks for such a use in the folders of the class path, not in jars. To keep an image in
 * Docker anyway, name it in {@code embeddedcluster.dropIn.docker}.
 *
 * <p>Threading: the thread of the test.
 *
 * <pre>{@code
 * Cluster cluster = DropIn.clusterOf(kafkaContainer);
 * cluster.broker(1).pause();
 * }</pre>
 */
public final class DropIn {

    private DropIn() {}

    /**
     * Returns the cluster behind a running container, or behind an {@code EmbeddedKafkaBroker}.
     *
     * <p>The dependency {@code testkit-drop-in} brings the types {@code Cluster}, {@code RedisCluster} and
     * {@code RabbitCluster}. For {@code JmsCluster}, also add {@code testkit-jms}.
     *
     * @param <C> {@code Cluster} for Kafka and ZooKeeper, or else {@code RedisCluster}, {@code RabbitCluster} or {@code JmsCluster}
     * @throws IllegalArgumentException if the testkit does not serve this object
     */
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"
    }) // The image decides the type, and the caller knows the image.
    public static <C extends RunningCluster> C clusterOf(Object container) {
        return (C) Served.clusterOf(container);
    }

    /**
     * Returns the world of all served clusters that run now, with the links to databases. Of two clusters of one system, it has the newer cluster. The world ends with the test.
     *
     * @throws IllegalStateException if the testkit serves no cluster
     */
    public static World world() {
        return Served.world();
    }
}
