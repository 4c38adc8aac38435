package io.embeddedcluster.junit5;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.ClusterBuilder;
import io.embeddedcluster.EngineCapability;
import io.embeddedcluster.internal.engine.Builders;
import io.embeddedcluster.internal.junit.ClusterDeclaration;
import io.embeddedcluster.internal.junit.ClusterRequest;
import io.embeddedcluster.internal.junit.TestAnnotations;
import io.embeddedcluster.junit5.internal.KafkaClusterSpec;
import io.embeddedcluster.junit5.internal.MissingCapabilities;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;
import org.opentest4j.TestAbortedException;

/** Skips tests whose cluster lacks a capability that {@link RequiresCapability} names. */
final class CapabilityCondition implements ExecutionCondition, BeforeEachCallback {

    /** Asks the engine before the cluster starts. The runs of a {@link ClusterTemplate} may have different engines. */
    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        List<ClusterDeclaration<Cluster>> declarations = ClusterTemplateProvider.haveOwnClusters(context)
                ? List.of()
                : ClusterDeclaration.findAll(KafkaSystem.INSTANCE, context);
        return declarations.stream()
                .map(declared -> engineOf(declared.request(), context))
                .flatMap(engine -> reasonToSkip(context, engine::supports).stream())
                .findFirst()
                .map(ConditionEvaluationResult::disabled)
                .orElseGet(() -> ConditionEvaluationResult.enabled("the engine may have all capabilities"));
    }

    /** {@return a builder with the engine of the requested cluster} */
    private static ClusterBuilder engineOf(ClusterRequest<Cluster> request, ExtensionContext context) {
        Map<String, String> settings = KafkaClusterSpec.PARAMETERS
                .read(context::getConfigurationParameter)
                .settings();
        if (request instanceof ClusterExtensionRequest own) {
            return Builders.withDefaultSettings(own.builder(), settings);
        }
        ClusterBuilder builder = Builders.withDefaultSettings(Cluster.builder(), settings);
        return request instanceof ClusterRequest.Annotated<?, ?> annotated
                        && annotated.annotation() instanceof EmbeddedCluster cluster
                        && !cluster.engine().isEmpty()
                ? builder.engine(cluster.engine())
                : builder;
    }

    /** Asks the running cluster, because its engine may have fewer capabilities on this machine. */
    @Override
    public void beforeEach(ExtensionContext context) {
        List<ClusterDeclaration<Cluster>> declarations = ClusterDeclaration.findAll(KafkaSystem.INSTANCE, context);
        if (declarations.isEmpty()) {
            throw new ExtensionConfigurationException("@RequiresCapability on " + context.getRequiredTestMethod()
                    + ": there is no cluster (expected: @EmbeddedCluster)");
        }
        for (ClusterDeclaration<Cluster> declaration : declarations) {
            reasonToSkip(context, declaration.cluster()::supports).ifPresent(reason -> {
                throw new TestAbortedException(reason);
            });
        }
    }

    private static Optional<String> reasonToSkip(ExtensionContext context, Predicate<EngineCapability> isSupported) {
        return MissingCapabilities.reasonToSkip(
                TestAnnotations.placesAround(context)
                        .flatMap(place -> AnnotationSupport.findAnnotation(place, RequiresCapability.class).stream())
                        .flatMap(annotation -> Stream.of(annotation.value())),
                isSupported);
    }
}
