package io.embeddedcluster.junit5;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.EngineCapability;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.junit.ClusterDeclaration;
import io.embeddedcluster.junit5.internal.chaos.ChaosSchedule;
import io.embeddedcluster.junit5.internal.chaos.Shrinking;
import io.embeddedcluster.junit5.internal.chaos.StartedRun;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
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

/** Runs a {@link ChaosTest} several times, each time with a different schedule of faults, and then reruns a failed run. */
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
        if (annotation.shrinkSeconds() < 0) {
            throw misuse(context, "shrinkSeconds = " + annotation.shrinkSeconds() + " (expected: not negative)");
        }
        ClusterDeclaration<?> declaration = ClusterDeclaration.find(KafkaSystem.INSTANCE, context)
                .orElseThrow(() -> misuse(context, "there is no cluster (expected: @EmbeddedCluster)"));
        // JUnit executes each run as soon as the stream has it. So the reruns can depend on earlier results.
        return Stream.of(annotation).mapMulti((test, junit) -> provideRuns(test, declaration, context, junit));
    }

    private static void provideRuns(
            ChaosTest annotation,
            ClusterDeclaration<?> declaration,
            ExtensionContext context,
            Consumer<TestTemplateInvocationContext> junit) {
        boolean isRepetition = annotation.seed() != 0;
        int runs = isRepetition ? 1 : annotation.runs();
        Shrinking shrinking =
                new Shrinking(declaration, context, Duration.ofSeconds(isRepetition ? 0 : annotation.shrinkSeconds()));
        IntStream.rangeClosed(1, runs)
                .forEach(number -> junit.accept(new Run(
                        "run " + number + " of " + runs, cluster -> schedule(annotation, cluster, number), shrinking)));
        shrinking.shrink(rerun -> junit.accept(new Run(rerun.name(), cluster -> rerun.schedule(), rerun)));
    }

    private static ChaosSchedule schedule(ChaosTest annotation, Cluster cluster, int runNumber) {
        // Neighbouring seeds give unrelated schedules.
        long seed = annotation.seed() != 0 ? annotation.seed() : cluster.seed() + runNumber;
        return new ChaosSchedule(seed, List.of(annotation.faults()), Optional.empty(), annotation.everyMillis());
    }

    private static ExtensionConfigurationException misuse(ExtensionContext context, String problem) {
        return new ExtensionConfigurationException("@ChaosTest on " + context.getRequiredTestMethod() + ": " + problem);
    }

    /** One run of the test. The observer learns whether the run fails. */
    private record Run(String name, Function<Cluster, ChaosSchedule> schedules, Extension observer)
            implements TestTemplateInvocationContext, InvocationInterceptor {

        @Override
        public String getDisplayName(int invocationIndex) {
            return name;
        }

        @Override
        public List<Extension> getAdditionalExtensions() {
            return List.of(observer, this);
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
            ChaosSchedule schedule = schedules.apply(cluster);
            try {
                try (Fault running = schedule.on(cluster).start()) {
                    new StartedRun(cluster, schedule, running).storeIn(context);
                    test.proceed();
                    context.publishReportEntry("faults", String.valueOf(running.timesFired()));
                }
                cluster.check();
            } catch (Throwable failure) {
                failure.addSuppressed(new ChaosSeed(schedule.seed()));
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
