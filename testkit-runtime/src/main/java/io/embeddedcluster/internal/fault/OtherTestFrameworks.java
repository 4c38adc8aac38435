package io.embeddedcluster.internal.fault;

import io.embeddedcluster.internal.jvm.BuildConsole;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Says that the switch cannot explore a test of JUnit 4, TestNG or Spock. Such a build may have no launcher, so only the start of a cluster shows the test. */
final class OtherTestFrameworks {
    private static final Map<String, String> BY_PACKAGE =
            Map.of("org.junit.runner", "JUnit 4", "org.testng.", "TestNG", "org.spockframework.", "Spock");
    private static final Set<String> NAMED = ConcurrentHashMap.newKeySet();

    private OtherTestFrameworks() {}

    /** @throws IllegalStateException unless the settings let no exploration fail the build */
    static void check(Function<String, Optional<String>> settings, Stream<String> callers) {
        if (!settings.apply("embeddedcluster.explore").equals(Optional.of("true"))) {
            return;
        }
        callers.takeWhile(name -> !name.startsWith("org.junit.jupiter."))
                .flatMap(name -> BY_PACKAGE.entrySet().stream().filter(runner -> name.startsWith(runner.getKey())))
                .findFirst()
                .map(runner -> "Not explored: the tests of " + runner.getValue()
                        + ", because the switch cannot run them again (expected: tests of JUnit Jupiter).")
                .ifPresent(line -> {
                    if (NAMED.add(line)) {
                        BuildConsole.print(line);
                    }
                    if (!settings.apply("embeddedcluster.explore.fail").equals(Optional.of("none"))) {
                        throw new IllegalStateException(line);
                    }
                });
    }
}
