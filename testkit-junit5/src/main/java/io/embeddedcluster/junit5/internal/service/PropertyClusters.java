package io.embeddedcluster.junit5.internal.service;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.EngineCapability;
import io.embeddedcluster.internal.engine.Builders;
import io.embeddedcluster.internal.fault.UnfiredFaults;
import io.embeddedcluster.internal.junit.ClusterAtFailure;
import io.embeddedcluster.internal.junit.ClusterSystem;
import io.embeddedcluster.internal.junit.InheritedAnnotation;
import io.embeddedcluster.internal.junit.cluster.StoredCluster;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.EmbeddedClusters;
import io.embeddedcluster.junit5.RequiresCapability;
import io.embeddedcluster.junit5.internal.KafkaClusterSpec;
import io.embeddedcluster.junit5.internal.MissingCapabilities;
import java.lang.reflect.AnnotatedElement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import net.jqwik.api.Group;
import net.jqwik.api.lifecycle.AfterContainerHook;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.AroundTryHook;
import net.jqwik.api.lifecycle.ContainerLifecycleContext;
import net.jqwik.api.lifecycle.LifecycleContext;
import net.jqwik.api.lifecycle.MethodLifecycleContext;
import net.jqwik.api.lifecycle.ParameterResolutionContext;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;
import net.jqwik.api.lifecycle.ResolveParameterHook;
import net.jqwik.api.lifecycle.SkipExecutionHook;
import net.jqwik.api.lifecycle.TryExecutionResult;
import net.jqwik.api.lifecycle.TryExecutor;
import net.jqwik.api.lifecycle.TryLifecycleContext;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Gives jqwik's properties the cluster that {@link EmbeddedCluster} describes. All tries of a property use the same cluster.
 *
 * <p>Threading: jqwik runs one property at a time.
 */
public final class PropertyClusters
        implements AfterContainerHook, AroundPropertyHook, AroundTryHook, ResolveParameterHook, SkipExecutionHook {

    /** Runs these hooks around the user's lifecycle methods, for which jqwik uses -10. */
    private static final int PROXIMITY = -20;

    /** The running clusters. The key is the property or class that owns the cluster, or the spec of a shared cluster. */
    private final Map<Object, StoredCluster<Cluster>> clusters = new HashMap<>();

    /** Some values may reach no fault, so a property fails only if each of its tries has left a fault unfired. Empty before the first try. */
    private Optional<List<String>> unfired = Optional.empty();

    @Override
    public PropagationMode propagateTo() {
        return PropagationMode.ALL_DESCENDANTS;
    }

    /** Skips a property or class that {@link RequiresCapability} marks, as JUnit skips other tests. */
    @Override
    public SkipResult shouldBeSkipped(LifecycleContext context) {
        return Declaration.find(context)
                .map(declared -> Builders.withDefaultSettings(
                        Cluster.builder().engine(declared.spec().engine()),
                        declared.spec().settings()))
                .flatMap(engine -> MissingCapabilities.reasonToSkip(required(context), engine::supports))
                .map(SkipResult::skip)
                .orElseGet(SkipResult::doNotSkip);
    }

    private static Stream<EngineCapability> required(LifecycleContext context) {
        return Declaration.places(context).stream()
                .flatMap(place -> AnnotationSupport.findAnnotation(place, RequiresCapability.class).stream())
                .flatMap(annotation -> Stream.of(annotation.value()));
    }

    @Override
    public Optional<ParameterSupplier> resolve(ParameterResolutionContext parameter, LifecycleContext context) {
        return parameter.typeUsage().isOfType(Cluster.class)
                ? Declaration.find(context).map(declared -> aTry -> cluster(declared))
                : Optional.empty();
    }

    private Cluster cluster(Declaration declared) {
        return clusters.computeIfAbsent(declared.owner(), owner -> StoredCluster.start(declared.spec()))
                .cluster();
    }

    @Override
    public int aroundTryProximity() {
        return PROXIMITY;
    }

    /** Removes the faults of each try, so that they do not affect the next one. jqwik may repeat a failed try with smaller values. */
    @Override
    public TryExecutionResult aroundTry(TryLifecycleContext context, TryExecutor aTry, List<Object> parameters) {
        StoredCluster<Cluster> stored = Declaration.find(context)
                .map(Declaration::owner)
                .map(clusters::get)
                .orElse(null);
        if (stored == null) {
            return aTry.execute(parameters);
        }
        stored.faults().testBegins();
        try {
            TryExecutionResult result = aTry.execute(parameters);
            result.throwable().ifPresent(failure -> ClusterAtFailure.attachTo(failure, kafka(), stored.cluster()));
            return result;
        } finally {
            List<String> ofTry = stored.faults().takeUnfired();
            unfired = Optional.of(unfired.filter(List::isEmpty).orElse(ofTry));
            stored.faults().testEnds(false);
        }
    }

    @Override
    public int aroundPropertyProximity() {
        return PROXIMITY;
    }

    @Override
    public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property) {
        unfired = Optional.empty();
        PropertyExecutionResult result = property.executeAndFinally(() -> close(context.targetMethod()));
        return result.status() == PropertyExecutionResult.Status.SUCCESSFUL
                ? unfired.flatMap(UnfiredFaults::failure)
                        .map(result::mapToFailed)
                        .orElse(result)
                : result;
    }

    @Override
    public int afterContainerProximity() {
        return PROXIMITY;
    }

    /** Closes the clusters of a container. The last container is the whole run, not a class, and closes the shared clusters. */
    @Override
    public void afterContainer(ContainerLifecycleContext context) {
        context.optionalElement()
                .ifPresentOrElse(
                        this::close, () -> List.copyOf(clusters.keySet()).forEach(this::close));
    }

    private void close(Object owner) {
        StoredCluster<Cluster> stored = clusters.remove(owner);
        if (stored != null) {
            stored.close();
        }
    }

    @SuppressWarnings("unchecked") // The annotation names the extension of this system.
    private static ClusterSystem<EmbeddedCluster, Cluster> kafka() {
        return (ClusterSystem<EmbeddedCluster, Cluster>) ClusterSystem.of(EmbeddedCluster.class);
    }

    /**
     * The annotation that applies to a property. It is on the property, on its class, or on the nearest enclosing class.
     *
     * @param owner the property or class that owns the cluster, or the spec of a shared cluster
     */
    private record Declaration(Object owner, KafkaClusterSpec spec) {

        static Optional<Declaration> find(LifecycleContext context) {
            if (places(context).stream()
                    .anyMatch(place -> AnnotationSupport.isAnnotated(place, EmbeddedClusters.class))) {
                throw new ExtensionConfigurationException(
                        context.label() + ": a property of jqwik has one cluster (expected: one @EmbeddedCluster)");
            }
            List<AnnotatedElement> places = places(context).stream()
                    .dropWhile(place -> !AnnotationSupport.isAnnotated(place, EmbeddedCluster.class))
                    .toList();
            return InheritedAnnotation.find(EmbeddedCluster.class, places)
                    .flatMap(annotation -> of(annotation.value(), places.get(0), context));
        }

        private static Optional<Declaration> of(
                EmbeddedCluster annotation, AnnotatedElement place, LifecycleContext context) {
            KafkaClusterSpec spec =
                    (KafkaClusterSpec) kafka().spec(annotation, KafkaClusterSpec.PARAMETERS.readFromJvm());
            return switch (kafka().lifetime(annotation)) {
                case CLASS -> Optional.of(new Declaration(place, spec));
                case METHOD ->
                    context instanceof MethodLifecycleContext property
                            ? Optional.of(new Declaration(property.targetMethod(), spec))
                            : Optional.empty();
                case SHARED -> Optional.of(new Declaration(spec, spec));
            };
        }

        private static List<AnnotatedElement> places(LifecycleContext context) {
            List<AnnotatedElement> places = new ArrayList<>();
            context.optionalElement().ifPresent(places::add);
            Class<?> container = context.optionalContainerClass().orElse(null);
            while (container != null) {
                places.add(container);
                container = container.isAnnotationPresent(Group.class) ? container.getEnclosingClass() : null;
            }
            return places;
        }
    }
}
