package io.embeddedcluster.internal.junit;

import io.embeddedcluster.internal.config.JvmSettings;
import io.embeddedcluster.internal.explore.AcceptedFinds;
import io.embeddedcluster.internal.explore.EarlierResults;
import io.embeddedcluster.internal.explore.Exploration;
import io.embeddedcluster.internal.explore.ExplorationSpec;
import io.embeddedcluster.internal.explore.Explored;
import io.embeddedcluster.internal.explore.ResultFiles;
import io.embeddedcluster.internal.explore.Runner;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.extension.ExtensionContext;

/** The exploration of one test of JUnit, with its settings, its workers and its files. It serves {@code @ExploreTest} and the switch alike. */
record JunitExploration(ExtensionContext test, ExplorationSpec spec, WorkerSettings workers) {

    /** @throws IllegalArgumentException if a setting is wrong */
    static JunitExploration of(ExtensionContext test, ExploreTemplate.Attributes attributes, int parallelism) {
        ExplorationSpec spec = ExplorationSpec.of(
                name(test),
                key -> key.equals(ExplorationSpec.SECONDS) && attributes.seconds() != 0
                        ? Optional.of(Integer.toString(attributes.seconds()))
                        : setting(test, key),
                attributes.seed(),
                attributes.except(),
                parallelism,
                acceptedFinds(test));
        return new JunitExploration(test, spec, WorkerSettings.of(key -> setting(test, key)));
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

    /**
     * As {@link Exploration#run}.
     *
     * @param keepsClass as in {@link WorkerOrders.ExploredTest}
     */
    Optional<Explored> run(Runner own, boolean keepsClass) {
        return new Exploration(
                        spec,
                        own,
                        workers.hasWorkers()
                                ? Optional.of(new JunitWorkers(test, workers, keepsClass))
                                : Optional.empty(),
                        EarlierResults.read(files(), spec.shard()),
                        System.out::println)
                .run();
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
        String text = explored.write(files());
        System.out.println(text); // many tests have no logger
        reporter.publishReportEntry("exploration", text);
    }
}
