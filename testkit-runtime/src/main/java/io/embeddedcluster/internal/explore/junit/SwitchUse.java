package io.embeddedcluster.internal.explore.junit;

import io.embeddedcluster.internal.junit.ConfigurationParameters;
import java.util.Optional;

/** Knows how far the tests of a JVM have come to the switch, and so why it has explored nothing. Threading: any thread. */
final class SwitchUse {
    private boolean hasSeenTest;
    private boolean hasHadCandidate;

    /** A build with several forks starts JUnit again for each class. */
    private boolean hasComplained;

    synchronized void noteTest() {
        hasSeenTest = true;
    }

    synchronized void noteCandidate() {
        hasHadCandidate = true;
    }

    /** {@return why the switch has explored nothing; only once} */
    synchronized Optional<String> takeComplaint() {
        if (hasHadCandidate || hasComplained) {
            return Optional.empty();
        }
        hasComplained = true;
        return Optional.of(
                "The switch " + ConfigurationParameters.EXPLORE + " has explored nothing so far in this JVM, because "
                        + (hasSeenTest
                                ? "it has seen no test use a cluster of the testkit (expected: an annotation such as @EmbeddedCluster, a builder, or a container or @EmbeddedKafka that testkit-drop-in serves)."
                                        + " It sees no cluster in another class loader. If a @QuarkusTest uses a builder, name its module and testkit-runtime in quarkus.class-loading.parent-first-artifacts."
                                : "it has seen no test (expected: tests of JUnit Jupiter 5.5 or newer, in a build that does not set junit.jupiter.extensions.autodetection.enabled to false)."));
    }
}
