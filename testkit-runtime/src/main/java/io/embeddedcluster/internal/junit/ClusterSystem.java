package io.embeddedcluster.internal.junit;

import io.embeddedcluster.internal.junit.cluster.ClusterSpec;
import io.embeddedcluster.world.Lifetime;
import io.embeddedcluster.world.RunningCluster;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Describes a system, such as Kafka, to the extension: its annotations, its configuration parameters, and what it injects. The
 * defaults suit a system that has only an annotation, and injects only the handle of its cluster.
 *
 * <p>Only the testkit implements this interface. Threading: any thread, several at a time. Implementations have no state.
 *
 * @param <A> the annotation by which a test asks for a cluster
 * @param <C> a running cluster
 */
public interface ClusterSystem<A extends Annotation, C extends RunningCluster> {

    /** {@return the annotation by which a test class or method asks for a cluster} */
    Class<A> annotation();

    /**
     * Returns how long the cluster lives.
     *
     * @throws ExtensionConfigurationException if the annotation asks for a lifetime that the cluster cannot have
     */
    Lifetime lifetime(A annotation);

    /**
     * Reads an annotation.
     *
     * @throws ExtensionConfigurationException if a value is not allowed; the message has the value and the allowed values
     */
    ClusterSpec<C> spec(A annotation, ClusterDefaults defaults);

    /** {@return the name of the cluster that this object looks for; empty for the cluster without a name} */
    default String clusterName() {
        return "";
    }

    /**
     * Returns one object for each cluster of this system that a test or class has, always in the same order. Without a cluster, it returns this object.
     *
     * @throws ExtensionConfigurationException if the names of the clusters are wrong
     */
    default List<ClusterSystem<A, C>> eachCluster(ExtensionContext context) {
        return List.of(this);
    }

    /**
     * Returns the element of {@link #eachCluster} whose cluster a parameter or field of this type asks for.
     *
     * @throws ExtensionConfigurationException if the place does not select one cluster
     */
    default ClusterSystem<A, C> clusterFor(AnnotatedElement place, Class<?> type, ExtensionContext context) {
        return this;
    }

    /** {@return the type of the handle through which tests use a cluster} */
    Class<?> handleType();

    /** {@return JUnit's configuration parameters for this system; without more, there is only a seed} */
    default ConfigurationParameters parameters() {
        return new ConfigurationParameters(annotation().getSimpleName().toLowerCase(Locale.ROOT));
    }

    /** {@return the names of all types that can be injected; the user's project may lack some of these classes} */
    default Set<String> injectedTypes() {
        return Set.of(handleType().getName());
    }

    /** {@return whether this type can be injected} */
    default boolean injects(Class<?> type) {
        return injectedTypes().contains(type.getName());
    }

    /**
     * Returns an object for a parameter or field.
     *
     * @throws ExtensionConfigurationException if the object cannot be created as requested
     */
    default InjectedResource provide(C cluster, InjectionPoint place) {
        return InjectedResource.lasting(cluster);
    }

    /** {@return whether the place has an annotation of this system that configures the injected object} */
    default boolean isConfigured(AnnotatedElement place) {
        return false;
    }

    /**
     * Finds the declaration of a cluster at one method or class, and does not look at the enclosing classes.
     *
     * @param place the method or class
     * @param usedBy the test or class that needs the cluster
     * @throws ExtensionConfigurationException if the place declares several clusters
     */
    default Optional<ClusterRequest<C>> requestAt(ExtensionContext place, ExtensionContext usedBy) {
        return annotatedAt(place);
    }

    /** As {@link #requestAt}, for the annotation alone. It inherits from the annotations of base classes and enclosing classes. */
    default Optional<ClusterRequest<C>> annotatedAt(ExtensionContext place) {
        return InheritedAnnotation.find(
                        annotation(), TestAnnotations.placesAround(place).toList())
                .map(found -> new ClusterRequest.Annotated<>(this, found.value(), found.toString()));
    }

    /** {@return the places at which a test can declare a cluster, for messages} */
    default String allowedPlaces() {
        return "@" + annotation().getSimpleName() + " on the method, its class or an enclosing class";
    }

    /** {@return the owner of the test's cluster, or empty if it is JUnit's store} */
    default Optional<ClusterOwner> otherOwner(ExtensionContext test) {
        return ClusterOwner.ALL.stream()
                .filter(owner -> owner.annotationName().equals(annotation().getName()) && owner.owns(test))
                .findFirst();
    }

    /** {@return more about the state of a cluster, for the report of a failed test; may be empty} */
    default String details(C cluster) {
        return "";
    }

    /** {@return the system whose extension an annotation names} */
    static ClusterSystem<?, ?> of(Class<? extends Annotation> annotation) {
        Class<?> extension = annotation.getAnnotation(ExtendWith.class).value()[0];
        return ((SystemExtension) ReflectionSupport.newInstance(extension)).system;
    }
}
