package io.embeddedcluster.junit5;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.EngineCapability;
import io.embeddedcluster.internal.junit.ClusterDefaults;
import io.embeddedcluster.internal.junit.ClusterRequest;
import io.embeddedcluster.internal.junit.ClusterSystem;
import io.embeddedcluster.internal.junit.ConfigurationParameters;
import io.embeddedcluster.internal.junit.InheritedAnnotation;
import io.embeddedcluster.internal.junit.InjectedResource;
import io.embeddedcluster.internal.junit.InjectionPoint;
import io.embeddedcluster.internal.junit.TestAnnotations;
import io.embeddedcluster.internal.junit.cluster.ClusterSpec;
import io.embeddedcluster.junit5.internal.KafkaClusterSpec;
import io.embeddedcluster.world.Lifetime;
import java.lang.reflect.AnnotatedElement;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Describes Kafka, with its brokers and its ZooKeeper ensemble, to {@code internal.junit}, which is the part of the extension for every
 * system.
 *
 * @param clusterName the name of the cluster that this object looks for
 */
record KafkaSystem(String clusterName) implements ClusterSystem<EmbeddedCluster, Cluster> {

    /** Looks for the cluster without a name. */
    static final KafkaSystem INSTANCE = new KafkaSystem("");

    private static final int ZNODES = 30;

    /** Znodes of brokers. The description of the cluster shows their content in a clearer form. */
    private static final Predicate<String> OF_BROKERS = Pattern.compile(
                    "/(admin|brokers|cluster|config|consumers|controller|controller_epoch|feature"
                            + "|isr_change_notification|latest_producer_id_block|log_dir_event_notification)[/ ].*")
            .asMatchPredicate();

    @Override
    public Class<EmbeddedCluster> annotation() {
        return EmbeddedCluster.class;
    }

    @Override
    public ConfigurationParameters parameters() {
        return KafkaClusterSpec.PARAMETERS;
    }

    @Override
    public Lifetime lifetime(EmbeddedCluster annotation) {
        return annotation.lifetime();
    }

    @Override
    public ClusterSpec<Cluster> spec(EmbeddedCluster annotation, ClusterDefaults defaults) {
        return AnnotatedClusters.spec(annotation, defaults);
    }

    @Override
    public Class<?> handleType() {
        return Cluster.class;
    }

    @Override
    public Set<String> injectedTypes() {
        return ResourceProviders.typeNames();
    }

    @Override
    public InjectedResource provide(Cluster cluster, InjectionPoint place) {
        return ResourceProviders.of(place.type()).provide(ResourceRequest.of(cluster, place));
    }

    @Override
    public boolean isConfigured(AnnotatedElement place) {
        return AnnotationSupport.isAnnotated(place, ClientConfig.class)
                || AnnotationSupport.isAnnotated(place, ClusterName.class);
    }

    @Override
    public Optional<ClusterRequest<Cluster>> requestAt(ExtensionContext place, ExtensionContext usedBy) {
        return clusterName.isEmpty() ? ClusterRequests.at(place, usedBy) : annotatedAt(place);
    }

    @Override
    public Optional<ClusterRequest<Cluster>> annotatedAt(ExtensionContext place) {
        return InheritedAnnotation.findOne(
                        EmbeddedCluster.class,
                        TestAnnotations.placesAround(place).toList(),
                        cluster -> cluster.name().equals(clusterName))
                .map(found -> new ClusterRequest.Annotated<>(this, found.value(), found.toString()));
    }

    @Override
    public List<ClusterSystem<EmbeddedCluster, Cluster>> eachCluster(ExtensionContext context) {
        return ClusterNames.of(context).stream()
                .<ClusterSystem<EmbeddedCluster, Cluster>>map(KafkaSystem::new)
                .toList();
    }

    @Override
    public KafkaSystem clusterFor(AnnotatedElement place, Class<?> type, ExtensionContext context) {
        return new KafkaSystem(ClusterNames.askedBy(place, type, context));
    }

    @Override
    public String allowedPlaces() {
        return ClusterSystem.super.allowedPlaces() + ", or a ClusterExtension in a static field";
    }

    /** {@return the znodes of the test; a cluster without brokers shows all znodes in its description} */
    @Override
    public String details(Cluster cluster) {
        if (cluster.brokers().isEmpty() || !cluster.supports(EngineCapability.ZNODES)) {
            return "";
        }
        String znodes = cluster.znodes()
                .lines()
                .filter(OF_BROKERS.negate())
                .limit(ZNODES)
                .collect(Collectors.joining("\n"));
        return znodes.isEmpty() ? "" : "Znodes that do not belong to brokers:\n" + znodes;
    }
}
