package io.embeddedcluster.junit5;

import io.embeddedcluster.internal.junit.InheritedAnnotation;
import io.embeddedcluster.internal.junit.TestAnnotations;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.ReflectionSupport;

/** Runs a {@link ClusterTemplate} once for each of its clusters. */
final class ClusterTemplateProvider implements TestTemplateInvocationContextProvider {

    /** JUnit numbers the runs of a method from 1. Only the unique id contains this number. */
    private static final Pattern RUN = Pattern.compile(".*\\[test-template-invocation:#(\\d+)]");

    @Override
    public boolean supportsTestTemplate(ExtensionContext context) {
        TestAnnotations.requireOne(context.getRequiredTestMethod()); // before another template runs the method
        return true;
    }

    @Override
    public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(ExtensionContext context) {
        EmbeddedCluster[] clusters = annotation(context).orElseThrow().value();
        if (clusters.length == 0) {
            throw misuse(context, "no cluster (expected: at least one @EmbeddedCluster)");
        }
        if (AnnotationSupport.isAnnotated(context.getRequiredTestMethod(), EmbeddedCluster.class)) {
            throw misuse(
                    context, "the method also has @EmbeddedCluster (expected: clusters only inside @ClusterTemplate)");
        }
        if (Arrays.stream(clusters).anyMatch(cluster -> !cluster.name().isEmpty())) {
            throw misuse(
                    context, "a cluster has a name (expected: no names, because each run has one of these clusters)");
        }
        return Arrays.stream(clusters).map(Invocation::new);
    }

    private static ExtensionConfigurationException misuse(ExtensionContext context, String problem) {
        return new ExtensionConfigurationException(
                "@ClusterTemplate on " + context.getRequiredTestMethod() + ": " + problem);
    }

    private static Optional<ClusterTemplate> annotation(ExtensionContext context) {
        return AnnotationSupport.findAnnotation(context.getTestMethod(), ClusterTemplate.class);
    }

    /**
     * Returns the cluster of this run, empty if this is not a run of a template.
     *
     * @throws ExtensionConfigurationException if another annotation makes the method a test too
     */
    static Optional<InheritedAnnotation<EmbeddedCluster>> clusterOf(ExtensionContext context) {
        Optional<ClusterTemplate> template = annotation(context);
        template.ifPresent(any -> TestAnnotations.requireOne(context.getRequiredTestMethod()));
        Matcher run = RUN.matcher(context.getUniqueId());
        if (!run.matches()) {
            return Optional.empty();
        }
        int index = Integer.parseInt(run.group(1)) - 1;
        return template.map(clusters -> InheritedAnnotation.ofEntry(
                EmbeddedCluster.class,
                clusters.value()[index],
                index,
                ClusterTemplate.class,
                TestAnnotations.placesAround(context).toList(),
                other -> other.name().isEmpty()));
    }

    /** {@return whether this is a method whose runs have their own clusters, and not one of these runs} */
    static boolean haveOwnClusters(ExtensionContext context) {
        return annotation(context).isPresent() && clusterOf(context).isEmpty();
    }

    private record Invocation(EmbeddedCluster cluster) implements TestTemplateInvocationContext {

        @Override
        public String getDisplayName(int invocationIndex) {
            return "[" + invocationIndex + "] " + whatIsSaid();
        }

        private String whatIsSaid() {
            return Arrays.stream(EmbeddedCluster.class.getDeclaredMethods())
                    .filter(attribute -> attribute.getReturnType() != Topic[].class)
                    .filter(attribute -> !Objects.deepEquals(value(attribute), attribute.getDefaultValue()))
                    .map(attribute -> attribute.getName() + " = " + text(value(attribute)))
                    .sorted()
                    .collect(Collectors.joining(", "));
        }

        private @Nullable Object value(Method attribute) {
            return ReflectionSupport.invokeMethod(attribute, cluster);
        }

        private static String text(@Nullable Object value) {
            return value instanceof String[] texts ? String.join(" ", texts) : String.valueOf(value);
        }
    }
}
