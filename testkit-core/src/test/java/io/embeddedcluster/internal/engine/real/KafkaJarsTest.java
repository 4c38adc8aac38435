package io.embeddedcluster.internal.engine.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The engine finds a Kafka server in a folder or on the class path. */
class KafkaJarsTest {

    @TempDir
    Path home;

    private Optional<String> homeWith(String jar) throws IOException {
        Files.createFile(Files.createDirectory(home.resolve("libs")).resolve(jar));
        return Optional.of(home.toString());
    }

    @Test
    void findsTheServerOfADistribution() throws IOException {
        KafkaJars jars = KafkaJars.find(homeWith("kafka_2.13-4.4.0.jar"));
        assertThat(jars.version()).isEqualTo("4.4.0");
        assertThat(jars.entries()).containsExactly(home.resolve("libs").resolve("kafka_2.13-4.4.0.jar"));
        assertThat(jars.suspectedFlaw()).isEmpty();
    }

    @Test
    void namesAJarOfAnotherReleaseAndSaysWhatToDo() throws IOException {
        Optional<String> mixed = homeWith("kafka_2.13-4.4.0.jar");
        Files.createFile(home.resolve("libs").resolve("kafka-server-common-3.9.2.jar"));

        assertThat(KafkaJars.find(mixed).suspectedFlaw().orElseThrow())
                .contains("version 4.4.0", "kafka-server-common-3.9.2.jar", "kafka.version");
    }

    @Test
    void containersAreRefusedOnOtherSystemsThanLinux() {
        assertThatThrownBy(() -> KafkaImage.requireLinux("Mac OS X"))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContainingAll("does not run on Mac OS X", "the engine kafka");
    }

    @Test
    void refusesAnOldServer() throws IOException {
        Optional<String> old = homeWith("kafka_2.12-3.8.1.jar");
        assertThatThrownBy(() -> KafkaJars.find(old)).hasMessage("Kafka 3.8.1 is too old (expected: 3.9 or newer)");
    }

    @Test
    void saysThatAFolderHasNoServer() throws IOException {
        Optional<String> clients = homeWith("kafka-clients-4.4.0.jar");
        assertThatThrownBy(() -> KafkaJars.find(clients))
                .hasMessage("embeddedcluster.kafka.home: " + home
                        + " has no Kafka server (expected: a folder with libs/kafka_2.13-….jar)");
        assertThatThrownBy(() -> KafkaJars.find(Optional.of("/no/such/folder")))
                .hasMessageContaining("/no/such/folder has no Kafka server");
    }

    @Test
    void saysWhatToAddIfThereIsNoServer() {
        assertThatThrownBy(() -> KafkaJars.find(Optional.empty()))
                .hasMessageContaining("org.apache.kafka:kafka_2.13 as a dependency of the test")
                .hasMessageContaining("embeddedcluster.kafka.home");
    }
}
