package io.embeddedcluster.parity.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.ClusterBuilder;
import io.embeddedcluster.TopicSpec;
import io.embeddedcluster.Traffic;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Clients see the same during and after an upgrade from Kafka 3.9 to 4.4, on our brokers and on real ones. */
@Timeout(600)
@Tag("comparison")
class UpgradeParityTest {

    @TempDir
    Path folder;

    /** Starts a broker again as another release. */
    private interface Upgrade {
        void run(int broker, String release) throws Exception;
    }

    @Test
    void anUpgradeAndTheWayBackLoseNothingAndKeepTheFeatures() throws Exception {
        Map<String, String> expected;
        try (RealReleases servers = new RealReleases(folder, 3);
                Cluster real = withTopics(servers.start("3.9")).start()) {
            expected = upgradeAndGoBack(real, servers::upgrade);
        }
        assertThat(expected)
                .containsEntry("broker 1 runs 4.4", "[[13, 18, 13, 11], [11, 17, 12, 9], [11, 17, 12, 9]]")
                .containsEntry("consumer group", "UnsupportedVersionException");
        try (Cluster ours =
                withTopics(Cluster.builder().brokers(3).kafkaVersion("3.9")).start()) {
            assertThat(upgradeAndGoBack(
                            ours, (broker, release) -> ours.broker(broker).upgrade(release)))
                    .containsExactlyEntriesOf(expected);
        }
    }

    @Test
    void aClusterThatHasBegunWithANewerReleaseCannotGoBack() throws Exception {
        try (RealReleases servers = new RealReleases(folder, 1)) {
            servers.start("4.4");

            assertThatIllegalStateException()
                    .isThrownBy(() -> servers.upgrade(1, "3.9"))
                    .withMessageContaining("MetadataParseException");
        }
        try (Cluster ours = Cluster.builder().kafkaVersion("4.4").start()) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> ours.broker(1).upgrade("3.9"))
                    .withMessageContaining("metadata version");
        }
    }

    private static ClusterBuilder withTopics(ClusterBuilder builder) {
        return builder.topic(TopicSpec.of(NewestClients.TOPIC, 1, 3))
                .topic(TopicSpec.of("payments", 3, 3).withConfig("min.insync.replicas", "2"));
    }

    /** {@return what the clients have seen at each step} */
    private static Map<String, String> upgradeAndGoBack(Cluster cluster, Upgrade upgrade) throws Exception {
        Map<String, String> seen = new LinkedHashMap<>();
        try (Traffic traffic = cluster.traffic("payments").recordsPerSecond(20).start()) {
            Upgrade underTraffic = (broker, release) -> {
                upgrade.run(broker, release);
                cluster.await().topic("payments").isFullyInSync();
                traffic.awaitProgress();
                seen.put("broker " + broker + " runs " + release, highestVersions(cluster));
            };
            for (int broker = 1; broker <= 3; broker++) {
                underTraffic.run(broker, "4.4");
            }
            seen.putAll(NewestClients.outcomesOn(cluster));
            underTraffic.run(2, "3.9");

            traffic.stop()
                    .check()
                    .nothingFailed()
                    .nothingLost()
                    .nothingDoubled()
                    .inOrderPerKey();
        }
        return seen;
    }

    /** {@return for each broker, the highest versions of four APIs} */
    private static String highestVersions(Cluster cluster) throws Exception {
        return OfferedVersions.printedForEachBroker(cluster).values().stream()
                .map(offered -> Stream.of(ApiKeys.PRODUCE, ApiKeys.FETCH, ApiKeys.METADATA, ApiKeys.LIST_OFFSETS)
                        .map(api -> offered.ranges().get(api.id).highest())
                        .toList())
                .toList()
                .toString();
    }
}
