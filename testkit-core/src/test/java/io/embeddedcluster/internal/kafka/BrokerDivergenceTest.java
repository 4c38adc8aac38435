package io.embeddedcluster.internal.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import io.embeddedcluster.internal.kafka.fixture.BrokerCluster;
import io.embeddedcluster.internal.kafka.fixture.RawRequest;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.FindCoordinatorRequest;
import io.embeddedcluster.internal.kafka.wire.message.FindCoordinatorResponse;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfEnvironmentVariable;

/** Differences in {@code docs/reference/kafka.md} about brokers that no other test checks. */
class BrokerDivergenceTest {

    @Test
    void aReplicaMayLagForASecondByDefault() {
        assertThat(BrokerConfig.of(Map.of()).replicaLagTimeMax()).isEqualTo(Duration.ofSeconds(1));
        assertThat(BrokerConfig.of(Map.of("replica.lag.time.max.ms", "30000")).replicaLagTimeMax())
                .isEqualTo(Duration.ofSeconds(30));
    }

    /** A machine without power sends nothing, so its clients would wait until their own timeout. */
    @Test
    @DisabledIfEnvironmentVariable(
            named = "WINEHOMEDIR",
            matches = ".*",
            disabledReason = "Wine shows a reset as a close")
    void aBrokerThatLosesPowerResetsItsConnectionsButAPausedOneDoesNot() throws Exception {
        try (BrokerCluster cluster = new BrokerCluster(1, 1, Map.of());
                Socket client = new Socket(InetAddress.getLoopbackAddress(), cluster.port(1))) {
            client.setSoTimeout(200);
            cluster.pause(1);
            assertThatThrownBy(() -> client.getInputStream().read()).isInstanceOf(SocketTimeoutException.class);
            cluster.resume(1);

            client.setSoTimeout(20_000);
            cluster.powerLoss(1);

            assertThatThrownBy(() -> client.getInputStream().read()).hasMessage("Connection reset");
            assertThatThrownBy(() -> new Socket(InetAddress.getLoopbackAddress(), cluster.port(1)))
                    .isInstanceOf(ConnectException.class);
        }
    }

    @Test
    void theFirstFindCoordinatorWaitsForTheCoordinator() throws Exception {
        try (BrokerCluster cluster = new BrokerCluster(1, 1, Map.of())) {
            long begin = System.nanoTime();

            FindCoordinatorResponse answer = RawRequest.send(
                    cluster.bootstrapServers(),
                    ApiKey.FIND_COORDINATOR,
                    4,
                    new FindCoordinatorRequest().coordinatorKeys(List.of("readers")),
                    FindCoordinatorResponse.TYPE);

            // On a slow machine the topic may take longer to create than the request waits.
            boolean hasWaited =
                    System.nanoTime() - begin >= Duration.ofMillis(100).toNanos();
            assertThat(answer.coordinators())
                    .singleElement()
                    .matches(found -> found.nodeId() == 1 || hasWaited, "exists, or the request waited 100 ms");
        }
    }
}
