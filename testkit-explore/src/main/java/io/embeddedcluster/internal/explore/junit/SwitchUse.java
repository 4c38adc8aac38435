package io.embeddedcluster.internal.explore.junit;

import io.embeddedcluster.internal.explore.summary.overview.TestRoll;
import io.embeddedcluster.internal.junit.ConfigurationParameters;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Knows how far the tests of a JVM have come to the switch, and so why it has judged nothing. Threading: any thread. */
final class SwitchUse {
    private final Set<String> classes = new HashSet<>();
    private boolean hasSeenTest;
    private boolean hasHadCandidate;
    private boolean hasResult;

    /** A build with several forks starts JUnit again for each class. */
    private boolean hasComplained;

    /** @param planned the test classes that JUnit's launcher is about to begin */
    synchronized void noteClasses(Collection<Class<?>> planned) {
        for (Class<?> each : planned) {
            for (Class<?> type = each; type != null; type = type.getSuperclass()) {
                classes.add(type.getSimpleName());
            }
        }
    }

    synchronized void noteTest() {
        hasSeenTest = true;
    }

    synchronized void noteCandidate() {
        hasHadCandidate = true;
    }

    /** An exploration has judged a case, or the build fails for a reason of its own. */
    synchronized void noteResult() {
        hasResult = true;
    }

    // Reference settings#tests-that-are-not-explored: If no run of any test has [a clear
    // result](../explore-results.md#not-judged), the build fails: after the last test class, JUnit reports an
    // additional failed test, `build[exploration]`.
    /** {@return why the build must fail, if the tests of this JVM are its last tests; only once} */
    synchronized Optional<String> takeFailure() {
        if (classes.isEmpty()
                || !new TestRoll(Path.of("").toAbsolutePath())
                        .endsWithoutResult(classes, hasResult, System.getProperty("test", ""))) {
            return Optional.empty();
        }
        hasResult = true;
        hasComplained = true;
        return Optional.of(
                "The switch " + ConfigurationParameters.EXPLORE + " has judged no case in this build, because "
                        + (hasHadCandidate
                                ? "no test has given it a fault to judge. The lines \"Not explored\" have the reason for each test."
                                : whyWithoutCandidate()));
    }

    /** {@return why the switch has explored nothing; only once} */
    synchronized Optional<String> takeComplaint() {
        if (hasHadCandidate || hasComplained) {
            return Optional.empty();
        }
        hasComplained = true;
        return Optional.of("The switch " + ConfigurationParameters.EXPLORE
                + " has explored nothing so far in this JVM, because " + whyWithoutCandidate());
    }

    private String whyWithoutCandidate() {
        return hasSeenTest
                ? "it has seen no test use a cluster of the testkit (expected: an annotation such as @EmbeddedCluster, a builder, or a container or @EmbeddedKafka that testkit-drop-in serves)."
                        + " It sees no cluster in another class loader. If a @QuarkusTest uses a builder, name its module and testkit-runtime in quarkus.class-loading.parent-first-artifacts."
                : "it has seen no test (expected: tests of JUnit Jupiter 5.5 or newer, in a build that does not set junit.jupiter.extensions.autodetection.enabled to false).";
    }
}
