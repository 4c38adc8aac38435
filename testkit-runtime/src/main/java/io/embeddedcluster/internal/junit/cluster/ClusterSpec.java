package io.embeddedcluster.internal.junit.cluster;

import io.embeddedcluster.world.RunningCluster;
import java.util.Set;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/**
 * The cluster that a test asks for, as a value. Tests with equal specs may share a cluster.
 *
 * <p>A spec can have contents, such as Kafka's topics, which are created before the first test of a class. Classes with different contents
 * can share a cluster, but two classes cannot use the same name at the same time.
 */
public interface ClusterSpec<C extends RunningCluster> {

    /** {@return the seed that the test has chosen; 0 for any seed} */
    long seed();

    /**
     * Starts a cluster with this spec.
     *
     * @throws ExtensionConfigurationException if the spec has a value that is not allowed; in this case, nothing has been started
     */
    C start();

    /** {@return the same spec without contents} */
    default ClusterSpec<C> withoutContents() {
        return this;
    }

    /** {@return the names of the contents} */
    default Set<String> contentNames() {
        return Set.of();
    }

    /**
     * Creates the contents in a running cluster, which is empty except for the contents of other test classes.
     *
     * @throws IllegalArgumentException if a value is not allowed
     */
    default void createContents(C cluster) {}

    /**
     * Deletes everything that tests have stored in a shared cluster, whose nodes all run. Then the next test class can use the cluster. If
     * this method throws an exception, as the default does, the next class gets a new cluster.
     */
    default void empty(C cluster) {
        throw new UnsupportedOperationException("emptying " + this);
    }
}
