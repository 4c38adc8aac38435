package io.embeddedcluster.internal.junit;

import io.embeddedcluster.internal.junit.cluster.StoredCluster;
import io.embeddedcluster.world.RunningCluster;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;

/**
 * Keeps the clusters of some tests instead of JUnit. For example, a Spring application context can outlive a test class, and so must its
 * clusters. The JDK's {@code ServiceLoader} finds one owner for each system.
 *
 * <p>Only the testkit implements this interface. Threading: any thread, several at a time.
 */
public interface ClusterOwner {

    /** All owners on the class path. */
    List<ClusterOwner> ALL = ServiceLoader.load(ClusterOwner.class, ClusterOwner.class.getClassLoader()).stream()
            .map(ServiceLoader.Provider::get)
            .toList();

    /** {@return the full name of the annotation of the system; the class path may lack this system} */
    String annotationName();

    /** {@return whether this owner keeps the cluster that this test or class declares} */
    boolean owns(ExtensionContext test);

    /** {@return the cluster of a test or class for which {@link #owns} is true; starts the cluster if it does not run yet} */
    StoredCluster<?> cluster(ExtensionContext test);

    /** {@return whether the clusters of this test or class run already} */
    boolean runs(ExtensionContext test);

    /** {@return the links that the owner keeps beside the clusters of this test} */
    List<RunningCluster> links(ExtensionContext test);

    /** Closes all clusters of this test, so that its next run gets new clusters with this seed. */
    void replace(ExtensionContext test, long seed);

    /** {@return the setup that the owner does only once for a test class, with its remedy; empty if new clusters would lack nothing} */
    Optional<String> setupOfClass(Class<?> testClass);

    /** {@return whether the owner's own extension fills this parameter; JUnit refuses a parameter that two extensions would fill} */
    boolean fills(ParameterContext parameter, ExtensionContext test);
}
