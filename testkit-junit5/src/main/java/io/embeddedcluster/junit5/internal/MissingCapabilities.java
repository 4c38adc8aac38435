package io.embeddedcluster.junit5.internal;

import io.embeddedcluster.EngineCapability;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says why JUnit or jqwik skips a test that needs more than the engine can do. */
public final class MissingCapabilities {

    private MissingCapabilities() {}

    /** {@return a reason that names the missing capabilities; empty if none is missing} */
    public static Optional<String> reasonToSkip(
            Stream<EngineCapability> required, Predicate<EngineCapability> isSupported) {
        String missing = required.distinct()
                .filter(isSupported.negate())
                .map(EngineCapability::name)
                .collect(Collectors.joining(", "));
        return missing.isEmpty() ? Optional.empty() : Optional.of("the cluster's engine lacks " + missing);
    }
}
