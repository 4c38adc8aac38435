package io.embeddedcluster.internal.junit;

import io.embeddedcluster.internal.explore.Exploration;
import io.embeddedcluster.internal.explore.ExplorationSpec;
import io.embeddedcluster.internal.explore.Explored;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ForkJoinTask;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;

/** Runs a test without faults, and then once for each case of its plan. */
public abstract class ExploreTemplate implements FaultTemplate {

    /** The attributes of the annotation, which explains them. */
    public record Attributes(int seconds, long seed, List<String> except) {}

    /** {@return the attributes of the annotation on a method} */
    protected abstract Attributes attributes(Method test);

    @Override
    public final boolean supportsTestTemplate(ExtensionContext context) {
        TestAnnotations.requireOne(context.getRequiredTestMethod());
        return true;
    }

    @Override
    public final Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(ExtensionContext context) {
        try {
            Attributes attributes = attributes(context.getRequiredTestMethod());
            FreshRuns runs = new FreshRuns(TestWorlds.declarations(context), context);
            if (runs.declarations().isEmpty()) {
                throw new IllegalArgumentException(
                        "there is no cluster (expected: @EmbeddedCluster, or the annotation of another system)");
            }
            runs.sharedState().ifPresent(reason -> {
                throw new IllegalArgumentException(reason);
            });
            ExplorationSpec spec = JunitExplorations.spec(context, attributes, parallelism(runs));
            // JUnit executes each run as soon as the stream has it. So each run can depend on earlier results.
            return Stream.of(spec).mapMulti((only, junit) -> explore(spec, runs, junit));
        } catch (IllegalArgumentException misuse) {
            throw new ExtensionConfigurationException(
                    "@ExploreTest on " + context.getRequiredTestMethod() + ": " + misuse.getMessage(), misuse);
        }
    }

    private static int parallelism(FreshRuns runs) {
        if (!runs.areParallel()) {
            return 1;
        }
        if (runs.declarations().get(0).otherOwner().isPresent()) {
            throw new IllegalArgumentException(
                    "parallel runs would share one application context (expected: no @Execution(CONCURRENT) on the method)");
        }
        return ForkJoinTask.inForkJoinPool()
                ? ForkJoinTask.getPool().getParallelism()
                : Runtime.getRuntime().availableProcessors();
    }

    private static void explore(ExplorationSpec spec, FreshRuns runs, Consumer<TestTemplateInvocationContext> junit) {
        Optional<Explored> explored = Exploration.run(spec, (run, seed) -> {
            runs.declarations().forEach(declaration -> declaration.giveEachRunANewCluster(seed));
            // Only the first run can have a random seed. It can use the clusters that the owner has already.
            if (seed != 0) {
                runs.replaceClustersOfOwner(seed);
            }
            RunInvocation invocation = new RunInvocation(run);
            junit.accept(invocation);
            return invocation.end(runs.areParallel());
        });
        if (explored.isPresent()) {
            runs.replaceClustersOfOwner(0); // later tests must not meet an application that a fault has broken
            JunitExplorations.publish(explored.get(), runs.template(), runs.template());
        }
    }
}
