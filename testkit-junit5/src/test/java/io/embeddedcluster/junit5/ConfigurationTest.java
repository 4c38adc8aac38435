package io.embeddedcluster.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.Cluster;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** JUnit's configuration parameters set the defaults for clusters. */
@Isolated("it sets system properties")
@Tag("portable")
class ConfigurationTest {

    private static final Map<String, String> THREE_AND_TWO =
            Map.of("embeddedcluster.brokers", "3", "embeddedcluster.quorum", "2", "embeddedcluster.seed", "4711");

    @Test
    void parametersCountWhereTheAnnotationSaysNothing() {
        Runs.assertAllSucceeded(Runs.with(THREE_AND_TWO, SilentTestCase.class), 2);
    }

    @EmbeddedCluster(topics = @Topic(name = "orders"))
    static class SilentTestCase {

        @Test
        void isAsConfigured(Cluster cluster) {
            assertThat(cluster.brokers()).hasSize(3);
            assertThat(cluster.quorum()).hasSize(2);
            assertThat(cluster.seed()).isEqualTo(4711);
            assertThat(cluster.topic("orders").partition(0).replicas()).hasSize(3);
        }

        @Test
        @EmbeddedCluster(brokers = 1, quorum = 1, seed = 42)
        void isAsSaid(Cluster cluster) {
            assertThat(cluster.nodes()).hasSize(2);
            assertThat(cluster.seed()).isEqualTo(42);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "embeddedcluster.brokers | three | embeddedcluster.brokers: \"three\" (expected: a number)",
                "embeddedcluster.brokers | 99999999999 | embeddedcluster.brokers: \"99999999999\" (expected: a number)",
                "embeddedcluster.brokers | 33 | with embeddedcluster.brokers=33: brokers: 33 (expected: 0 to 32)",
                "embeddedcluster.quorum | '' | embeddedcluster.quorum: \"\" (expected: a number)",
                "embeddedcluster.quorum | 0 | with embeddedcluster.quorum=0: quorum: 0 (expected: 1 to 9)",
                "embeddedcluster.seed | 0x1 | embeddedcluster.seed: \"0x1\" (expected: a number)",
                "embeddedcluster.engine | embed | with embeddedcluster.engine=embed: engine: embed (expected: one of [embedded, "
            })
    void wrongValueIsRefused(String name, String value, String sentence) {
        assertRefused(sentence, Map.of(name, value));
    }

    private static void assertRefused(String sentence, Map<String, String> parameters) {
        assertThat(Runs.failures(Runs.with(parameters, PlainTestCase.class)))
                .singleElement()
                .asString()
                .contains(sentence);
    }

    @EmbeddedCluster
    static class PlainTestCase {

        @Test
        void neverRuns() {}
    }

    private static final String UNKNOWN =
            "embeddedcluster.broker is not a parameter" + " (expected: one of embeddedcluster.";

    @Test
    void unknownNameAmongSystemPropertiesIsRefused() {
        System.setProperty("embeddedcluster.broker", "3");
        try {
            assertRefused(UNKNOWN, Map.of());
        } finally {
            System.clearProperty("embeddedcluster.broker");
        }
    }

    @Test
    void commandThatRepeatsAFailureHasTheSystemPropertiesOfTheRun() {
        System.setProperty("embeddedcluster.engine", "limited");
        System.setProperty("embeddedcluster.brokers", "2");
        try {
            assertThat(Runs.failures(Runs.of(FailingTestCase.class)))
                    .singleElement()
                    .satisfies(failure -> assertThat(failure.getSuppressed()[0])
                            .message()
                            .satisfies(text -> assertThat(text.replace("\"", "")) // of Windows
                                    .contains("-Dembeddedcluster.seed=42 -Dembeddedcluster.brokers=2"
                                            + " -Dembeddedcluster.engine=limited\n")));
        } finally {
            System.clearProperty("embeddedcluster.engine");
            System.clearProperty("embeddedcluster.brokers");
        }
    }

    @EmbeddedCluster(seed = 42)
    static class FailingTestCase {

        @Test
        void fails() {
            throw new AssertionError("as expected");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "embeddedcluster.broker=3 | " + UNKNOWN,
                "embeddedCluster.engine=kafka | embeddedCluster.engine is not a setting (expected: embeddedcluster.engine)",
                "embedded-cluster.seed=1 | embedded-cluster.seed is not a setting (expected: embeddedcluster.seed)",
                "embeddedcluster.kafka.home=C:\\users\\ann | junit-platform.properties, line 1: a single backslash"
            })
    void wrongLineOfTheFileIsRefused(String line, String sentence, @TempDir Path directory) throws IOException {
        withFile(directory, line, () -> assertRefused(sentence, Map.of()));
    }

    @Test
    void otherSpellingOfASystemPropertyIsRefusedWithAndWithoutJunit() {
        String sentence = "embedded-cluster.engine is not a setting (expected: embeddedcluster.engine)";
        System.setProperty("embedded-cluster.engine", "kafka");
        try {
            assertRefused(sentence, Map.of());
            assertThatThrownBy(Cluster.builder()::start).hasMessage(sentence);
        } finally {
            System.clearProperty("embedded-cluster.engine");
        }
    }

    @Test
    void fileCountsAsAnEditorOfWindowsSavesIt(@TempDir Path directory) throws IOException {
        String text = """
                \uFEFFembeddedcluster.brokers=3\r
                embeddedcluster.quorum=2\r
                embeddedcluster.seed=4711\r
                embeddedcluster.engine=embedded \r
                """;
        withFile(directory, text, () -> Runs.assertAllSucceeded(Runs.of(SilentTestCase.class), 2));
    }

    private static void withFile(Path directory, String text, Runnable test) throws IOException {
        Files.writeString(directory.resolve("junit-platform.properties"), text);
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {directory.toUri().toURL()}, before)) {
            thread.setContextClassLoader(loader);
            test.run();
        } finally {
            thread.setContextClassLoader(before);
        }
    }
}
