package io.embeddedcluster.junit5;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.internal.junit.ClusterRequest;
import io.embeddedcluster.world.Lifetime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.commons.support.AnnotationSupport;

/** Finds the declaration of a cluster: an annotation, a run of a {@link ClusterTemplate}, or the field of a {@link ClusterExtension}. */
final class ClusterRequests {

    private ClusterRequests() {}

    /**
     * Looks only at one method or class, and not at the enclosing classes.
     *
     * @param place the method or class
     * @param usedBy the test or class that needs the cluster
     * @throws ExtensionConfigurationException if the place declares several clusters
     */
    static Optional<ClusterRequest<Cluster>> at(ExtensionContext place, ExtensionContext usedBy) {
        List<ClusterRequest<Cluster>> requests = new ArrayList<>();
        KafkaSystem.INSTANCE
                .annotatedAt(place)
                .or(() -> ClusterTemplateProvider.clusterOf(place)
                        .map(annotation -> new ClusterRequest.Annotated<>(
                                KafkaSystem.INSTANCE, annotation.value(), annotation.toString())))
                .ifPresent(requests::add);
        if (place.getTestMethod().isEmpty()) {
            place.getTestClass().ifPresent(testClass -> requests.addAll(ofFields(testClass, usedBy)));
        }
        if (requests.size() > 1) {
            throw new ExtensionConfigurationException(
                    "there are " + requests.size() + " clusters for "
                            + place.getDisplayName() + ": " + requests
                            + " (expected: one; a test can start more with Cluster.builder(), or with @EmbeddedCluster(name = …))");
        }
        return requests.stream().findFirst();
    }

    /**
     * JUnit knows extensions in static fields from the start. It knows extensions in instance fields only after it has created an instance
     * for a test.
     */
    private static List<ClusterRequest<Cluster>> ofFields(Class<?> testClass, ExtensionContext usedBy) {
        List<ClusterRequest<Cluster>> requests = new ArrayList<>();
        AnnotationSupport.findAnnotatedFieldValues(testClass, RegisterExtension.class, ClusterExtension.class)
                .forEach(extension -> requests.add(extension.request(testClass, Lifetime.CLASS)));
        boolean isForAllTests = usedBy.getTestInstanceLifecycle().equals(Optional.of(Lifecycle.PER_CLASS));
        usedBy.getTestInstances().stream()
                .flatMap(instances -> instances.getAllInstances().stream())
                .filter(instance -> instance.getClass().equals(testClass))
                .flatMap(instance ->
                        AnnotationSupport.findAnnotatedFieldValues(
                                instance, RegisterExtension.class, ClusterExtension.class)
                                .stream())
                .forEach(extension ->
                        requests.add(extension.request(testClass, isForAllTests ? Lifetime.CLASS : Lifetime.METHOD)));
        return requests;
    }
}
