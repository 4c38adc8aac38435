package io.embeddedcluster.internal.explore.junit;

import io.embeddedcluster.internal.bridge.JunitExplorer;
import io.embeddedcluster.internal.explore.run.BaselineRun;
import io.embeddedcluster.internal.explore.run.Outcome;
import io.embeddedcluster.internal.explore.run.Run;
import io.embeddedcluster.internal.explore.setting.Failures;
import io.embeddedcluster.internal.explore.summary.Explored;
import io.embeddedcluster.internal.junit.ClusterDeclaration;
import io.embeddedcluster.internal.junit.FreshState;
import io.embeddedcluster.internal.junit.TestAnnotations;
import io.embeddedcluster.internal.junit.TestWorlds;
import io.embeddedcluster.internal.junit.platform.BuildTool;
import io.embeddedcluster.internal.junit.retry.Retries;
import io.embeddedcluster.internal.jvm.LoadedAgent;
import io.embeddedcluster.internal.source.ReportFolder;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinTask;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;

/** Explores a test template. Each run in the test's own JVM is one of its invocations. */
final class ExploreTemplate {

    /** A test that needs more time than this without faults does not run in real time once more. */
    private static final Duration LONGEST_ORDINARY_RUN = Duration.ofSeconds(10);

    private static final String IN_WORKER = ", in a worker";

    private ExploreTemplate() {}

    static Stream<TestTemplateInvocationContext> invocations(
            ExtensionContext context, JunitExplorer.Attributes attributes) {
        if (ExploreSwitch.isRepetition(context)) {
            return Stream.of(new WatchedInvocation(BaselineRun.NAME));
        }
        FreshState runs = new FreshState(TestWorlds.declarations(context), context);
        Optional<WorkerMain> worker = WorkerMain.of(context);
        if (worker.isPresent()) {
            return Stream.of(runs).mapMulti(worker.get()::invoke);
        }
        ExploringJvm.get().switchUse.noteResult(); // such a test fails by itself if it judges no case
        Retries.repeatFailure(context);
        try {

            ExtensionContext outermost = ClusterDeclaration.outermostClass(context);
            if (Retries.isRetriedInSameJvm(outermost)) {
                // Surefire retries only the numbers that have failed, so no other invocation could show a find.
                Postponing retry = new Postponing(JunitExploration.of(context, attributes, 1));
                return Stream.<TestTemplateInvocationContext>generate(() -> retry)
                        .limit(Retries.lastFailedInvocation(context));
            }
            if (runs.declarations().isEmpty()) {
                return Stream.of(new Postponing(JunitExploration.of(context, attributes, 1)));
            }
            JunitExploration exploration = JunitExploration.of(context, attributes, parallelism(runs));
            if (runs.sharedState().isPresent()
                    || (exploration.workers().count().orElse(0) > 0 && TestAnnotations.hasAfterAll(context))) {
                return Stream.of(new Postponing(JunitExploration.of(context, attributes, 1)));
            }
            // JUnit executes each run as soon as the stream has it. So each run can depend on earlier results.
            return Stream.of(exploration).mapMulti((only, junit) -> new Invocations(runs, junit).explore(exploration));
        } catch (IllegalArgumentException misuse) {
            throw new ExtensionConfigurationException(
                    "@ExploreTest on " + context.getRequiredTestMethod() + ": " + misuse.getMessage(), misuse);
        }
    }

    /** Parallel runs in one JVM would share their application context. */
    private static int parallelism(FreshState runs) {
        if (!runs.areParallel() || runs.declarations().get(0).otherOwner().isPresent()) {
            return 1;
        }
        return ForkJoinTask.inForkJoinPool()
                ? ForkJoinTask.getPool().getParallelism()
                : Runtime.getRuntime().availableProcessors();
    }

    /** Runs the test as an ordinary test, and explores it when its class has ended. */
    private record Postponing(JunitExploration exploration)
            implements TestTemplateInvocationContext, InvocationInterceptor, AfterEachCallback {

        @Override
        public String getDisplayName(int invocationIndex) {
            return BaselineRun.NAME;
        }

        @Override
        public List<Extension> getAdditionalExtensions() {
            return List.of(this);
        }

        @Override
        public void interceptTestTemplateMethod(
                Invocation<Void> test, ReflectiveInvocationContext<Method> method, ExtensionContext invocation)
                throws Throwable {
            if (!TestWorlds.declarations(invocation).isEmpty()) {
                test.proceed();
                return;
            }
            UsedClusters.watch(test, invocation);
            if (UsedClusters.of(invocation).members().isEmpty()) {
                throw new ExtensionConfigurationException(
                        "@ExploreTest on " + method.getExecutable()
                                + ": there is no cluster (expected: @EmbeddedCluster, or the annotation of another system, or requests to a cluster of a builder or of testkit-drop-in)");
            }
        }

        @Override
        public void afterEach(ExtensionContext invocation) {
            ExploreSwitch.around(invocation).add(exploration, invocation, true);
        }
    }

    private record Invocations(FreshState runs, Consumer<TestTemplateInvocationContext> junit) {

        void explore(JunitExploration exploration) {
            ReportFolder.fix();
            try {
                runs.replaceClustersOfOwner(0); // the application of an earlier test must not work beside the workers
                exploration
                        .run(
                                new OwnJvmRunner(exploration, isAlone(), this::begin),
                                exploration.describe(true, UndeclaredWorld.Mode.IGNORED),
                                exploration.suite().withoutOthers())
                        .ifPresent(explored -> report(exploration, explored));
            } finally {
                runs.replaceClustersOfOwner(0); // later tests must not meet an application that a fault has broken
            }
        }

        private boolean isAlone() {
            return !TestAnnotations.allowsParallelTests(runs.template());
        }

        private CompletableFuture<Outcome> begin(Run run, long seed, Optional<LoadedAgent> agent, OwnJvmGuard guard) {
            runs.beginRun(seed);
            ExplorationInvocation invocation =
                    new ExplorationInvocation(run, agent, guard::includeThisThread, () -> {});
            return OwnJvmRunner.undoAfter(isAlone(), () -> {
                QuietConsole.unlessFailed(runs.template(), run, () -> fails(invocation));
                return invocation.outcome(runs.areParallel());
            });
        }

        /** JUnit needs at least one invocation. So a test that has only run in workers runs once as an ordinary test. */
        private void report(JunitExploration exploration, Explored explored) {
            explored.failuresOfWorkers()
                    .forEach((name, find) -> executeQuietly(new ReportingInvocation(
                            name + IN_WORKER,
                            Optional.of(ExploringJvm.get()
                                    .listedFinds
                                    .forJunit(find, runs.template().getUniqueId())))));
            Failures failures = exploration.spec().failures();
            Optional<String> complaint = explored.complaint(failures);
            if (explored.summary().hasFinds(failures)
                    || complaint.isPresent()
                    || !explored.failuresOfWorkers().isEmpty()) {
                keepFailure(exploration, explored.summary().text());
            }
            explored.timeInWorker()
                    .filter(any -> !explored.summary().hasFinds(failures) && complaint.isEmpty())
                    .ifPresent(time -> {
                        runs.beginRun(exploration.spec().seed());
                        executeQuietly(
                                time.compareTo(LONGEST_ORDINARY_RUN) > 0
                                        ? new ReportingInvocation(BaselineRun.NAME + IN_WORKER, Optional.empty())
                                        : new WatchedInvocation(BaselineRun.NAME));
                    });
            complaint.ifPresent(
                    text -> executeQuietly(new ReportingInvocation("summary", Optional.of(new AssertionError(text)))));
            exploration.publish(explored, runs.template());
        }

        /** A note can miss the new JVM of Gradle's retry. Its runs could then pass under the names of the failed runs. */
        private void keepFailure(JunitExploration exploration, String summary) {
            Retries.keepFailure(runs.template(), summary);
            if (BuildTool.isJvmOfGradle()) {
                Throwable verdict =
                        new AssertionError(summary.strip().lines().findFirst().orElse(""));
                EndedTest.report(List.of(verdict), exploration, runs.template());
            }
        }

        private void executeQuietly(WatchedInvocation invocation) {
            QuietConsole.unlessFailed(
                    runs.template(), () -> OwnJvmRunner.withoutOldStores(runs.template(), () -> fails(invocation)));
        }

        /** Executes an invocation. Afterwards, its application context must not work beside the workers. */
        private boolean fails(WatchedInvocation invocation) {
            junit.accept(invocation);
            if (runs.declarations().get(0).otherOwner().isPresent()) {
                invocation.end(runs.areParallel()).join();
                runs.replaceClustersOfOwner(0);
            }
            return invocation.failure().isPresent();
        }
    }
}
