package io.embeddedcluster.internal.junit.chaos;

import io.embeddedcluster.internal.junit.ClusterDeclaration;
import io.embeddedcluster.internal.junit.FaultTemplate;
import io.embeddedcluster.internal.junit.TestAnnotations;
import io.embeddedcluster.internal.junit.TestWorlds;
import io.embeddedcluster.internal.junit.retry.Retries;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;

/** Runs a chaos test several times, each time with a different schedule of faults, and then reruns a failed run. */
public abstract class ChaosTemplate implements FaultTemplate {

    /** {@return the attributes of the annotation on a method} */
    protected abstract ChaosSettings settings(Method test);

    @Override
    public final boolean supportsTestTemplate(ExtensionContext context) {
        TestAnnotations.requireOne(context.getRequiredTestMethod()); // before another template runs the method
        return true;
    }

    @Override
    public final Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(ExtensionContext context) {
        ChaosSettings settings = settings(context.getRequiredTestMethod());
        settings.complaint().ifPresent(complaint -> {
            throw misuse(context, complaint);
        });
        List<ClusterDeclaration<?>> declarations = TestWorlds.declarations(context);
        if (declarations.isEmpty()) {
            throw misuse(
                    context, "there is no cluster (expected: @EmbeddedCluster, or the annotation of another system)");
        }
        Retries.repeatFailure(context);
        // JUnit executes each run as soon as the stream has it. So the reruns can depend on earlier results.
        StartingData start = new StartingData(declarations, context);
        ChaosReport report = ChaosReport.begin(context, settings.runs());
        Shrinking shrinking = new Shrinking(declarations, context, settings.shrinkLimit(), report::printAtEnd);
        return Stream.of(settings)
                .mapMulti((test, junit) -> start.execute(
                        junit,
                        execution -> provideRuns(context, test, start, shrinking, run -> {
                            report.runBegins(run.name());
                            execution.accept(run);
                        })));
    }

    private static void provideRuns(
            ExtensionContext template,
            ChaosSettings settings,
            StartingData start,
            Shrinking shrinking,
            Consumer<ChaosInvocation> junit) {
        FaultCounts counts = new FaultCounts(settings);
        IntStream.rangeClosed(1, settings.runs())
                .forEach(number -> junit.accept(new ChaosInvocation(
                        "run " + number + " of " + settings.runs(),
                        start.warning(number),
                        seed -> settings.schedule(Retries.seed(template, number, seed), number),
                        shrinking,
                        (run, faultCount) -> count(counts, faultCount, run, template),
                        new RunningStorm())));
        shrinking.shrink(rerun -> junit.accept(new ChaosInvocation(
                rerun.name(),
                Optional.empty(),
                seed -> rerun.schedule(),
                rerun,
                (run, faultCount) -> {},
                new RunningStorm())));
    }

    /** Surefire retries only the last run, which alone would pass. */
    private static void count(FaultCounts counts, long faultCount, ExtensionContext run, ExtensionContext template) {
        try {
            counts.passed(faultCount, run);
        } catch (FaultCounts.NoFaultError failure) {
            Retries.keepFailure(template, String.valueOf(failure.getMessage()));
            throw failure;
        }
    }

    static String name(ExtensionContext test) {
        return test.getRequiredTestClass().getSimpleName() + "."
                + test.getRequiredTestMethod().getName();
    }

    private static ExtensionConfigurationException misuse(ExtensionContext context, String problem) {
        return new ExtensionConfigurationException("@ChaosTest on " + context.getRequiredTestMethod() + ": " + problem);
    }
}
