package io.embeddedcluster.internal.explore.junit;

import io.embeddedcluster.internal.bridge.JunitExplorer;
import io.embeddedcluster.internal.config.JvmSettings;
import io.embeddedcluster.internal.explore.Exploration;
import io.embeddedcluster.internal.explore.plan.agenda.EarlierResults;
import io.embeddedcluster.internal.explore.plan.agenda.Suite;
import io.embeddedcluster.internal.explore.run.Runner;
import io.embeddedcluster.internal.explore.run.worker.WorkerProperties;
import io.embeddedcluster.internal.explore.setting.AcceptedFinds;
import io.embeddedcluster.internal.explore.setting.ExplorationSpec;
import io.embeddedcluster.internal.explore.summary.Explored;
import io.embeddedcluster.internal.explore.summary.ResultFiles;
import io.embeddedcluster.internal.explore.summary.Summary;
import io.embeddedcluster.internal.junit.FailureFile;
import io.embeddedcluster.internal.jvm.BuildConsole;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.extension.ExtensionContext;

/** The exploration of one test of JUnit, with its settings, its workers and its files. It serves {@code @ExploreTest} and the switch alike. */
record JunitExploration(ExtensionContext test, ExplorationSpec spec, WorkerSettings workers, Suite suite) {

    /** @throws IllegalArgumentException if a setting is wrong */
    static JunitExploration of(ExtensionContext test, JunitExplorer.Attributes attributes, int parallelism) {
        ExplorationSpec spec = ExplorationSpec.of(
                name(test),
                key -> key.equals(ExplorationSpec.SECONDS) && attributes.seconds() != 0
                        ? Optional.of(Integer.toString(attributes.seconds()))
                        : setting(test, key),
                attributes.seed(),
                attributes.except(),
                attributes.also(),
                parallelism,
                acceptedFinds(test)
                        .of(new AcceptedFinds.Project(
                                new TestsOnClassPath(test.getRequiredTestClass())::lacks,
                                ExploringJvm.get().linesOfSeveralTests)));
        return new JunitExploration(test, spec, WorkerSettings.of(key -> setting(test, key)), suiteOf(test));
    }

    private static Suite suiteOf(ExtensionContext test) {
        Optional<String> minutes = setting(test, ExplorationSpec.MINUTES);
        Suite first = Suite.of(minutes);
        return ExploringJvm.get().sharesSuites
                ? ExploringJvm.get().suites.computeIfAbsent(minutes, any -> first)
                : Objects.requireNonNull(test.getRoot()
                        .getStore(ExtensionContext.Namespace.create(Suite.class))
                        .getOrComputeIfAbsent(Suite.class, any -> first, Suite.class));
    }

    private static AcceptedFinds acceptedFinds(ExtensionContext test) {
        try (InputStream file = test.getRequiredTestClass().getResourceAsStream("/" + AcceptedFinds.NAME)) {
            return file == null ? AcceptedFinds.NONE : AcceptedFinds.read(AcceptedFinds.NONE.file(), file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Optional<String> setting(ExtensionContext context, String name) {
        return JvmSettings.value(name)
                .or(() -> context.getConfigurationParameter(name).map(String::strip));
    }

    /** {@return the class and the method, with the numbers of the invocation if the test or its class has parameters} */
    private static String name(ExtensionContext test) {
        return test.getRequiredTestClass().getName() + "#"
                + test.getRequiredTestMethod().getName()
                + Pattern.compile("-invocation:#(\\d+)]")
                        .matcher(test.getUniqueId())
                        .results()
                        .map(number -> "[" + number.group(1) + "]")
                        .collect(Collectors.joining());
    }

    /** {@return the test as a nested run or a worker needs it} The parameters are as in {@link WorkerOrders.ExploredTest}. */
    WorkerOrders.ExploredTest describe(boolean keepsClass, UndeclaredWorld.Mode undeclared) {
        return new WorkerOrders.ExploredTest(
                test.getUniqueId(),
                keepsClass,
                undeclared,
                WorkerProperties.all(),
                ExploringJvm.get().outside(spec.outside()));
    }

    /** As {@link Exploration#run}. */
    Optional<Explored> run(Runner own, WorkerOrders.ExploredTest described, Suite place) {
        return new Exploration(
                        spec,
                        own,
                        workers.hasWorkers()
                                ? Optional.of(new JunitWorkers(test, workers, described))
                                : Optional.empty(),
                        earlier(),
                        place,
                        BuildConsole.stream()::println)
                .run();
    }

    EarlierResults earlier() {
        return EarlierResults.read(files(), spec.shard());
    }

    private ResultFiles files() {
        return ending -> FailureFile.of(test, ending);
    }

    /**
     * Writes the files, and prints the summary.
     *
     * @param reporter gets the summary as the report entry {@code exploration}
     */
    void publish(Explored explored, ExtensionContext reporter) {
        String paths = explored.write(files(), ExploringJvm.get().newExplorations::add);
        Summary summary = explored.summary();
        // Many tests have no logger.
        System.out.println(summary.textAfterFinds(spec.failures()) + paths);
        reporter.publishReportEntry("exploration", summary.text() + paths);
    }
}
