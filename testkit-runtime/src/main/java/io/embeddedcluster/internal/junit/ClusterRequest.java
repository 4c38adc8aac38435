package io.embeddedcluster.internal.junit;

import io.embeddedcluster.internal.junit.cluster.ClusterSpec;
import io.embeddedcluster.internal.junit.cluster.StoredCluster;
import io.embeddedcluster.world.Lifetime;
import io.embeddedcluster.world.RunningCluster;
import java.lang.annotation.Annotation;
import java.util.Optional;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/** The description of a cluster at one place of a test class. {@code toString} names the place. */
public interface ClusterRequest<C extends RunningCluster> {

    /** {@return how long the cluster lives} */
    Lifetime lifetime();

    /**
     * Validates the description without starting anything.
     *
     * @throws ExtensionConfigurationException if a value is not allowed; the message has the place, the value and the allowed values
     */
    void check(ClusterDefaults defaults);

    /** {@return the seed that the description or a parameter has chosen; 0 for any seed} */
    default long seed(ClusterDefaults defaults) {
        return defaults.seed();
    }

    /** {@return whether two clusters with this description would need the same port} */
    default boolean hasFixedPorts() {
        return false;
    }

    /** {@return the spec if the test asks for a shared cluster, and otherwise empty; throws the same exception as {@link #check}} */
    Optional<ClusterSpec<C>> shared(ClusterDefaults defaults);

    /**
     * Starts a cluster with this description.
     *
     * @throws ExtensionConfigurationException as for {@link #check}; in this case, nothing has been started
     */
    StoredCluster<C> start(ClusterDefaults defaults);

    /** An annotation, on a class or a method. */
    record Annotated<A extends Annotation, C extends RunningCluster>(
            ClusterSystem<A, C> system, A annotation, String description) implements ClusterRequest<C> {

        @Override
        public Lifetime lifetime() {
            return system.lifetime(annotation);
        }

        @Override
        public void check(ClusterDefaults defaults) {
            spec(defaults);
        }

        @Override
        public Optional<ClusterSpec<C>> shared(ClusterDefaults defaults) {
            return lifetime() == Lifetime.SHARED ? Optional.of(spec(defaults)) : Optional.empty();
        }

        @Override
        public long seed(ClusterDefaults defaults) {
            return spec(defaults).seed();
        }

        private ClusterSpec<C> spec(ClusterDefaults defaults) {
            try {
                system.lifetime(annotation); // refuses a wrong lifetime
                return system.spec(annotation, defaults);
            } catch (ExtensionConfigurationException e) {
                throw misuse(defaults, e);
            }
        }

        @Override
        public StoredCluster<C> start(ClusterDefaults defaults) {
            ClusterSpec<C> spec = spec(defaults);
            try {
                return StoredCluster.start(spec);
            } catch (ExtensionConfigurationException e) {
                throw misuse(defaults, e);
            }
        }

        private ExtensionConfigurationException misuse(
                ClusterDefaults defaults, ExtensionConfigurationException cause) {
            String given = defaults.given().isEmpty() ? "" : ", with " + String.join(", ", defaults.given());
            return new ExtensionConfigurationException(this + given + ": " + cause.getMessage(), cause);
        }

        @Override
        public String toString() {
            return description;
        }
    }
}
