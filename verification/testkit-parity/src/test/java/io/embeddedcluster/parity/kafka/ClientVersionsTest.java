package io.embeddedcluster.parity.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Broker;
import io.embeddedcluster.Cluster;
import io.embeddedcluster.parity.fixture.IsolatedClasses;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Kafka's own client works unmodified in each minor version that we support, even if a broker dies. */
@Timeout(120)
class ClientVersionsTest {

    private static final String PREFIX = "kafka-clients-";

    /** The versions of the jars in the build folder, and the version on the class path. */
    static Stream<String> versions() {
        try (Stream<Path> jars = Files.list(directory())) {
            List<String> older = jars.map(jar -> jar.getFileName().toString())
                    .map(name -> name.substring(PREFIX.length(), name.length() - ".jar".length()))
                    .sorted()
                    .toList();
            return Stream.concat(older.stream(), Stream.of(ClientProgram.version()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path directory() {
        return Path.of(System.getProperty("kafka.clients.directory"));
    }

    @Test
    void thereIsOneOfEachMinorVersion() {
        assertThat(versions().map(version -> version.replaceFirst("\\.\\d+$", "")))
                .containsExactly("3.7", "3.8", "3.9", "4.0", "4.1", "4.2", "4.3", "4.4");
    }

    @ParameterizedTest
    @MethodSource("versions")
    void aClientOfThatVersionWorksWhileABrokerIsLost(String version) throws Exception {
        // There is no separate jar of the newest version, so the class path provides it.
        Path jar = directory().resolve(PREFIX + version + ".jar");
        try (Cluster cluster = Cluster.builder()
                .brokers(3)
                .quorum(3)
                .brokerConfig("offsets.topic.num.partitions", "1") // one coordinator for all groups
                .brokerConfig("transaction.state.log.num.partitions", "3")
                .start()) {
            String ranOn = IsolatedClasses.run(
                    ClientProgram.class, List.of(jar), cluster.bootstrapServers(), () -> loseBroker(cluster));

            assertThat(ranOn).isEqualTo(version);
            cluster.check();
        }
    }

    /** Kills the coordinator of the groups, and starts it again. It also leads a partition of each topic. */
    private static void loseBroker(Cluster cluster) {
        // If all followers have left the ISR because of the load, no other broker can become the leader.
        cluster.await().topic("numbers").isFullyInSync();
        Broker lost = cluster.coordinatorOf("copiers-classic");
        lost.kill();
        cluster.await().topic("numbers").hasLeaders();
        lost.start();
    }
}
