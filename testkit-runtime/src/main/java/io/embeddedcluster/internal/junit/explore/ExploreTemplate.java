package io.embeddedcluster.internal.junit.explore;

import io.embeddedcluster.internal.config.JvmSettings;
import io.embeddedcluster.internal.junit.ConfigurationParameters;
import io.embeddedcluster.internal.junit.FreshRuns;
import io.embeddedcluster.internal.junit.TestAnnotations;
import io.embeddedcluster.internal.junit.TestWorlds;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;

/** Runs a test without faults, and then once for each case of its plan. */
public abstract class ExploreTemplate implements TestTemplateInvocationContextProvider {

    private static final int DEFAULT_SECONDS = 60;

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
            runs.obstacle().ifPresent(reason -> {
                throw new IllegalArgumentException(reason);
            });
            Shard shard = setting(context, ConfigurationParameters.EXPLORE_SHARD)
                    .map(Shard::parse)
                    .orElse(Shard.WHOLE);
            // JUnit executes each run as soon as the stream has it. So each run can depend on earlier results.
            return Stream.of(new Exploration(runs, attributes, limit(attributes, context), shard))
                    .mapMulti(Exploration::explore);
        } catch (IllegalArgumentException misuse) {
            throw new ExtensionConfigurationException(
                    "@ExploreTest on " + context.getRequiredTestMethod() + ": " + misuse.getMessage(), misuse);
        }
    }

    private static Duration limit(Attributes attributes, ExtensionContext context) {
        String seconds = attributes.seconds() != 0
                ? Integer.toString(attributes.seconds())
                : setting(context, ConfigurationParameters.EXPLORE_SECONDS).orElse(Integer.toString(DEFAULT_SECONDS));
        if (!seconds.matches("[1-9]\\d{0,6}")) {
            throw new IllegalArgumentException("seconds: " + seconds + " (expected: a whole number, at least 1)");
        }
        return Duration.ofSeconds(Integer.parseInt(seconds));
    }

    private static Optional<String> setting(ExtensionContext context, String name) {
        return JvmSettings.value(name)
                .or(() -> context.getConfigurationParameter(name).map(String::strip));
    }
}
