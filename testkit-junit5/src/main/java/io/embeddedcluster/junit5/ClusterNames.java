package io.embeddedcluster.junit5;

import io.embeddedcluster.internal.junit.ClusterDeclaration;
import io.embeddedcluster.internal.junit.InheritedAnnotation;
import io.embeddedcluster.internal.junit.TestAnnotations;
import io.embeddedcluster.world.World;
import java.lang.reflect.AnnotatedElement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;

/** Finds the names of the Kafka clusters of a test. The empty name stands for the cluster without a name. */
final class ClusterNames {

    private static final String NO_NAME = "";

    private ClusterNames() {}

    /** {@return at least one name} The clusters of a class come before those of its methods, so the first cluster of a class stays the first. */
    static List<String> of(ExtensionContext context) {
        Map<AnnotatedElement, List<EmbeddedCluster>> all = InheritedAnnotation.all(
                EmbeddedCluster.class, TestAnnotations.placesAround(context).toList());
        all.forEach(ClusterNames::requireDifferent);
        Set<String> names = new LinkedHashSet<>();
        List.copyOf(all.values()).reversed().forEach(own -> own.forEach(cluster -> names.add(cluster.name())));
        if (names.stream().allMatch(String::isEmpty)) {
            return List.of(NO_NAME);
        }
        if (KafkaSystem.INSTANCE.otherOwner(context).isPresent()) {
            throw new ExtensionConfigurationException(
                    "the clusters " + quoted(names)
                            + " in a Spring test, whose application context has one Kafka cluster"
                            + " (expected: one @EmbeddedCluster without a name; start further clusters with Cluster.builder().name(…))");
        }
        // A template or a ClusterExtension declares its cluster without this annotation.
        ClusterDeclaration.find(KafkaSystem.INSTANCE, context).ifPresent(unnamed -> names.add(NO_NAME));
        return List.copyOf(names);
    }

    private static void requireDifferent(AnnotatedElement place, List<EmbeddedCluster> clusters) {
        List<String> seen = new ArrayList<>();
        for (EmbeddedCluster cluster : clusters) {
            if (seen.contains(cluster.name())) {
                throw new ExtensionConfigurationException("@EmbeddedCluster on " + place + ": two clusters have "
                        + (cluster.name().isEmpty() ? "no name" : "the name " + cluster.name())
                        + " (expected: different names, as in name = \"east\" and name = \"west\")");
            }
            seen.add(cluster.name());
        }
    }

    /** {@return the name of the cluster that a parameter or field asks for} The world has all clusters, and comes with the first one. */
    static String askedBy(AnnotatedElement place, Class<?> type, ExtensionContext context) {
        List<String> names = of(context);
        Optional<String> asked =
                AnnotationSupport.findAnnotation(place, ClusterName.class).map(ClusterName::value);
        if (asked.isPresent()) {
            if (type == World.class) {
                throw new ExtensionConfigurationException(
                        "@ClusterName on " + place + ": a world has all clusters (expected: no @ClusterName)");
            }
            if (!names.contains(asked.get())) {
                throw new ExtensionConfigurationException("@ClusterName(\"" + asked.get() + "\") on " + place
                        + ": there is no such cluster (expected: "
                        + (names.equals(List.of(NO_NAME))
                                ? "an @EmbeddedCluster with this name"
                                : "one of " + quoted(names))
                        + ")");
            }
            return asked.get();
        }
        if (names.contains(NO_NAME)) {
            return NO_NAME;
        }
        if (names.size() > 1 && type != World.class) {
            throw new ExtensionConfigurationException(place
                    + ": the test has several clusters (expected: @ClusterName with one of " + quoted(names) + ")");
        }
        return names.getFirst();
    }

    private static List<String> quoted(Collection<String> names) {
        return names.stream().map(name -> "\"" + name + "\"").toList();
    }
}
