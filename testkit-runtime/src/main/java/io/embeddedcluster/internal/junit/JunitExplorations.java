package io.embeddedcluster.internal.junit;

import io.embeddedcluster.internal.config.JvmSettings;
import io.embeddedcluster.internal.explore.ExplorationSpec;
import io.embeddedcluster.internal.explore.Explored;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Reads the settings of explorations from JUnit, and reports their results to JUnit. */
final class JunitExplorations {

    private JunitExplorations() {}

    /** @throws IllegalArgumentException if a setting is wrong */
    static ExplorationSpec spec(ExtensionContext test, ExploreTemplate.Attributes attributes, int parallelism) {
        return ExplorationSpec.of(
                name(test),
                key -> key.equals(ExplorationSpec.SECONDS) && attributes.seconds() != 0
                        ? Optional.of(Integer.toString(attributes.seconds()))
                        : setting(test, key),
                attributes.seed(),
                attributes.except(),
                parallelism);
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
     * Writes the files, and prints the summary.
     *
     * @param reporter gets the summary as the report entry {@code exploration}
     */
    static void publish(Explored explored, ExtensionContext test, ExtensionContext reporter) {
        String text = explored.write(ending -> FailureFile.of(test, ending));
        System.out.println(text); // many tests have no logger
        reporter.publishReportEntry("exploration", text);
    }
}
