package io.embeddedcluster.junit5;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.EngineCapability;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.FaultSchedule;
import io.embeddedcluster.internal.junit.ClusterDeclaration;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.junit.platform.commons.support.AnnotationSupport;

/** Runs a {@link ChaosTest} several times, each time with a different schedule of faults. */
final class ChaosRuns implements TestTemplateInvocationContextProvider {

    @Override
    public boolean supportsTestTemplate(ExtensionContext context) {
        TestAnnotations.requireOne(context.getRequiredTestMethod()); // before another template runs the method
        return true;
    }

    @Override
    public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(ExtensionContext context) {
        ChaosTest annotation = AnnotationSupport.findAnnotation(context.getRequiredTestMethod(), ChaosTest.class)
                .orElseThrow();
        if (annotation.runs() < 1) {
            throw misuse(context, "runs = " + annotation.runs() + " (expected: at least 1)");
        }
        if (annotation.everyMillis() < 1) {
            throw misuse(context, "everyMillis = " + annotation.everyMillis() + " (expected: at least 1)");
        }
        if (ClusterDeclaration.find(KafkaSystem.INSTANCE, context).isEmpty()) {
            throw misuse(context, "there is no cluster (expected: @EmbeddedCluster)");
        }
        return annotation.seed() != 0
                ? Stream.of(new Run(annotation, 1, 1))
                : IntStream.rangeClosed(1, annotation.runs())
                        .mapToObj(run -> new Run(annotation, run, annotation.runs()));
    }

    private static ExtensionConfigurationException misuse(ExtensionContext context, String problem) {
        return new ExtensionConfigurationException("@ChaosTest on " + context.getRequiredTestMethod() + ": " + problem);
    }

    /** One run of the test. */
    private record Run(ChaosTest annotation, int number, int of)
            implements TestTemplateInvocationContext, InvocationInterceptor {

        @Override
        public String getDisplayName(int invocationIndex) {
            return "run " + number + " of " + of;
        }

        @Override
        public List<Extension> getAdditionalExtensions() {
            return List.of(this);
        }

        @Override
        public void interceptTestTemplateMethod(
                Invocation<Void> test, ReflectiveInvocationContext<Method> method, ExtensionContext context)
                throws Throwable {
            Cluster cluster = ClusterDeclaration.find(KafkaSystem.INSTANCE, context)
                    .orElseThrow()
                    .cluster()
                    .cluster();
            if (cluster.supports(EngineCapability.HISTORY)) {
                cluster.history().start();
            }
            // Neighbouring seeds give unrelated schedules.
            long seed = annotation.seed() != 0 ? annotation.seed() : cluster.seed() + number;
            FaultSchedule schedule = cluster.faults()
                    .schedule(seed)
                    .with(annotation.faults())
                    .every(Duration.ofMillis(annotation.everyMillis()));
            try {
                try (Fault running = schedule.start()) {
                    test.proceed();
                    context.publishReportEntry("faults", String.valueOf(running.timesFired()));
                }
                cluster.check();
            } catch (Throwable failure) {
                failure.addSuppressed(new ChaosSeed(seed));
                throw failure;
            }
        }
    }

    /** Names the seed that repeats the faults. It has no stack trace of its own. */
    private static final class ChaosSeed extends Exception {

        private static final long serialVersionUID = 1L;

        ChaosSeed(long seed) {
            super("To repeat the same faults: @ChaosTest(seed = " + seed + "L)", null, false, false);
        }
    }
}
