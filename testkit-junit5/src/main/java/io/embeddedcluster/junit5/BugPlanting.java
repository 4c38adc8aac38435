package io.embeddedcluster.junit5;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.EngineCapability;
import io.embeddedcluster.fault.BrokerBug;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.junit.ClusterDeclaration;
import io.embeddedcluster.internal.junit.TestAnnotations;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;
import org.opentest4j.TestAbortedException;

/** Plants the bugs that {@link PlantedBug} names before each test, and removes them afterwards. */
final class BugPlanting implements BeforeEachCallback, AfterEachCallback {

    private static final ExtensionContext.Namespace NAMESPACE = ExtensionContext.Namespace.create(BugPlanting.class);

    @Override
    public void beforeEach(ExtensionContext test) {
        List<BrokerBug> bugs = TestAnnotations.placesAround(test)
                .flatMap(place -> AnnotationSupport.findAnnotation(place, PlantedBug.class).stream())
                .flatMap(annotation -> Stream.of(annotation.value()))
                .distinct()
                .toList();
        if (bugs.isEmpty()) {
            throw misuse(test, "it names no bug (expected: at least one)");
        }
        List<Cluster> clusters = ClusterDeclaration.findAll(KafkaSystem.INSTANCE, test).stream()
                .map(ClusterDeclaration::cluster)
                .toList();
        if (clusters.isEmpty()) {
            throw misuse(test, "there is no cluster (expected: @EmbeddedCluster)");
        }
        if (!clusters.stream().allMatch(cluster -> cluster.supports(EngineCapability.PLANTED_BUGS))) {
            throw new TestAbortedException("the cluster's engine lacks " + EngineCapability.PLANTED_BUGS);
        }
        test.getStore(NAMESPACE)
                .put(
                        Planted.class,
                        new Planted(clusters.stream()
                                .flatMap(cluster -> bugs.stream().map(cluster.faults()::plant))
                                .toList()));
    }

    private static ExtensionConfigurationException misuse(ExtensionContext test, String problem) {
        return new ExtensionConfigurationException("@PlantedBug on " + test.getRequiredTestMethod() + ": " + problem);
    }

    /** If the test has passed, the report entry shows whether the test has missed the bug, or has never made it fire. */
    @Override
    public void afterEach(ExtensionContext test) {
        Planted planted = test.getStore(NAMESPACE).remove(Planted.class, Planted.class);
        if (planted != null) {
            for (Fault bug : planted.bugs()) {
                bug.close();
                test.publishReportEntry(bug.description(), "fired " + bug.timesFired() + " times");
            }
        }
    }

    private record Planted(List<Fault> bugs) {}
}
