package io.embeddedcluster.internal.junit;

import io.embeddedcluster.world.RunningCluster;
import java.lang.reflect.Field;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * The marked fields of one test class or instance, and their cluster. A {@link ClusterOwner} may replace the cluster of a class between two
 * tests, as Spring does for {@code @DirtiesContext}. Then the fields are filled again.
 */
final class FilledFields {

    /** The static fields of a test class, or those of its instances. */
    private record Key(Class<?> testClass, boolean areStatic) {}

    /** The key for the cluster that a constructor received. */
    private record ConstructorKey(Class<?> testClass) {}

    private final ClusterSystem<?, ?> system;
    private final List<Field> fields;
    private final @Nullable Object instance;
    private final ExtensionContext context;
    private @Nullable RunningCluster cluster;

    private FilledFields(
            ClusterSystem<?, ?> system, List<Field> fields, @Nullable Object instance, ExtensionContext context) {
        this.system = system;
        this.fields = fields;
        this.instance = instance;
        this.context = context;
    }

    /**
     * Fills the fields for the first time.
     *
     * @param instance null for static fields
     * @param context decides which cluster the fields get, and when clients are closed
     */
    static void fill(
            ClusterSystem<?, ?> system, List<Field> fields, @Nullable Object instance, ExtensionContext context) {
        if (!fields.isEmpty()) {
            FilledFields filled = new FilledFields(system, fields, instance, context);
            filled.followCluster();
            Class<?> testClass = instance == null ? context.getRequiredTestClass() : instance.getClass();
            ClusterDeclaration.store(system, context).put(new Key(testClass, instance == null), filled);
        }
    }

    /** Remembers which cluster the constructor of a test class received. */
    static void constructorIsGiven(ClusterSystem<?, ?> system, Class<?> testClass, ExtensionContext context) {
        RunningCluster cluster = ClusterDeclaration.require(system, context).cluster();
        ClusterDeclaration.store(system, context).put(new ConstructorKey(testClass), new Constructed(cluster));
    }

    /** Wraps the cluster, so that JUnit does not close it. */
    private record Constructed(RunningCluster cluster) {}

    /**
     * Fills the fields of a test again if the owner of the cluster has replaced the cluster.
     *
     * @throws ExtensionConfigurationException if a constructor received the old cluster
     */
    @SuppressWarnings("ReferenceEquality") // only the same object counts
    static void followCluster(ClusterSystem<?, ?> system, ExtensionContext test) {
        RunningCluster cluster = ClusterDeclaration.require(system, test).cluster();
        for (Object instance : test.getRequiredTestInstances().getAllInstances()) {
            Class<?> testClass = instance.getClass();
            Constructed constructed =
                    ClusterDeclaration.store(system, test).get(new ConstructorKey(testClass), Constructed.class);
            if (constructed != null && constructed.cluster() != cluster) {
                throw new ExtensionConfigurationException("the constructor of " + testClass.getName()
                        + " received a cluster that Spring has since closed with the application context"
                        + " (expected: with @DirtiesContext, only @WorldResource fields and parameters of methods)");
            }
            for (boolean areStatic : new boolean[] {true, false}) {
                FilledFields filled =
                        ClusterDeclaration.store(system, test).get(new Key(testClass, areStatic), FilledFields.class);
                if (filled != null) {
                    filled.followCluster();
                }
            }
        }
    }

    @SuppressWarnings("ReferenceEquality") // only the same object counts
    private void followCluster() {
        RunningCluster current = ClusterDeclaration.require(system, context).cluster();
        if (current != cluster) {
            ClusterFields marked = new ClusterFields(system);
            for (Field field : fields) {
                if (cluster != null) {
                    marked.clear(field, instance);
                }
                marked.set(field, instance, new Injector(system).provide(field, context));
            }
            cluster = current;
        }
    }
}
