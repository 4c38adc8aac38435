package io.embeddedcluster.parity.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.ClusterBuilder;
import io.embeddedcluster.internal.engine.Builders;
import io.embeddedcluster.parity.client.OfferedVersions.Range;
import io.embeddedcluster.parity.fixture.IsolatedClasses;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Brokers that look like an older Kafka offer what a real broker of this release offers, with the limits that {@code docs/reference/kafka.md}
 * names. {@code RealKafkaEngineTest} compares the newest release.
 */
@Timeout(180)
@Tag("comparison")
class OlderKafkaParityTest {

    /** Each API with its highest version, from the schemas of Kafka 2.8.2 and 3.3.2, for brokers with ZooKeeper. */
    private static final Map<String, String> OLDEST_RELEASES = Map.of("2.8", """
            0:9 1:12 2:6 3:11 8:8 9:7 10:3 11:7 12:4 13:4 14:5 15:5 16:4 17:1 18:3 19:7 20:6 21:2 22:4 23:4
            24:3 25:3 26:3 27:1 28:3 29:2 30:2 31:2 32:4 33:2 34:2 35:2 36:2 37:3 38:2 39:2 40:2 41:2 42:2
            43:2 44:1 45:0 46:0 47:0 48:1 49:1 50:0 51:0 57:0 60:0 61:0
            """, "3.3", """
            0:9 1:13 2:7 3:12 8:8 9:8 10:4 11:9 12:4 13:5 14:5 15:5 16:4 17:1 18:3 19:7 20:6 21:2 22:4 23:4
            24:3 25:3 26:3 27:1 28:3 29:3 30:3 31:3 32:4 33:2 34:2 35:4 36:2 37:3 38:3 39:2 40:2 41:3 42:2
            43:2 44:1 45:0 46:0 47:0 48:1 49:1 50:0 51:0 57:1 60:0 61:0 65:0 66:0
            """);

    @Test
    void toolAndClientsSeeTheSameAsWithARealBroker() throws Exception {
        try (Cluster ensemble = Cluster.builder().brokers(0).quorum(1).start();
                Cluster real = Builders.withDefaultSettings(
                                withOrders().engine("kafka"),
                                Map.of("embeddedcluster.kafka.home", System.getProperty("kafka39.home")))
                        .quorumConnectString(ensemble.quorumConnectString())
                        .start();
                Cluster ours = withOrders().kafkaVersion("3.9").start()) {
            assertOffers(ours, OfferedVersions.printedFor(real));

            Map<String, String> outcomes = NewestClients.outcomesOn(real);
            assertThat(outcomes)
                    .containsEntry("classic group", "[committed]")
                    .containsEntry("consumer group", "UnsupportedVersionException");
            assertThat(NewestClients.outcomesOn(ours)).isEqualTo(outcomes);
        }
    }

    private static ClusterBuilder withOrders() {
        return Cluster.builder()
                .topic(NewestClients.TOPIC, 1)
                .brokerConfig("offsets.topic.num.partitions", "1")
                .brokerConfig("transaction.state.log.num.partitions", "1");
    }

    private static void assertOffers(Cluster ours, OfferedVersions real) throws Exception {
        assertThat(OfferedVersions.printedFor(ours).ranges())
                .containsExactlyEntriesOf(
                        real.ofServedApis().withoutRemovedVersions().ranges());
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.8", "3.3", "3.6", "4.0", "4.1", "4.2", "4.3"})
    void toolPrintsTheVersionsOfTheSchemas(String release) throws Exception {
        try (Cluster ours = Cluster.builder()
                .kafkaVersion(release)
                .brokerConfig("client.telemetry.enable", "true") // otherwise, brokers leave out two APIs
                .start()) {
            assertOffers(ours, OLDEST_RELEASES.containsKey(release) ? fromTable(release) : fromJar(release));
        }
    }

    private static OfferedVersions fromTable(String release) {
        SortedMap<Short, Range> ranges = new TreeMap<>();
        for (String api : OLDEST_RELEASES.get(release).strip().split("\\s+", -1)) {
            String[] parts = api.split(":", 2);
            ranges.put(Short.valueOf(parts[0]), new Range(0, Integer.parseInt(parts[1])));
        }
        return new OfferedVersions(ranges);
    }

    /** The jar of a client has the schemas of its release. */
    private static OfferedVersions fromJar(String release) throws Exception {
        try (URLClassLoader client = IsolatedClasses.load(jar(release))) {
            Class<?> apis = client.loadClass("org.apache.kafka.common.protocol.ApiKeys");
            String ofBrokers = release.startsWith("3") ? "zkBrokerApis" : "brokerApis";
            SortedMap<Short, Range> ranges = new TreeMap<>();
            for (Object api : (Collection<?>) apis.getMethod(ofBrokers).invoke(null)) {
                Optional<?> stable = (Optional<?>)
                        apis.getMethod("toApiVersion", boolean.class).invoke(api, false);
                if (stable.isPresent()) {
                    Object range = stable.get();
                    ranges.put(
                            apis.getField("id").getShort(api),
                            new Range(version(range, "minVersion"), version(range, "maxVersion")));
                }
            }
            return new OfferedVersions(ranges);
        }
    }

    private static short version(Object range, String which) throws ReflectiveOperationException {
        return (Short) range.getClass().getMethod(which).invoke(range);
    }

    private static Path jar(String release) throws IOException {
        Path supported = Path.of(System.getProperty("kafka.clients.directory"));
        try (Stream<Path> jars =
                Files.list(release.equals("3.6") ? supported.resolveSibling("kafka-schemas") : supported)) {
            return jars.filter(jar -> jar.getFileName().toString().startsWith("kafka-clients-" + release + "."))
                    .findFirst()
                    .orElseThrow();
        }
    }
}
