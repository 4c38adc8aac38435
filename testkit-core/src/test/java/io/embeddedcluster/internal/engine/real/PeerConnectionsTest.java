package io.embeddedcluster.internal.engine.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.internal.host.NodeName;
import java.nio.ByteBuffer;
import java.util.Map;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The first request of a connection between two real servers names the server that has opened it. */
class PeerConnectionsTest {

    private final PeerConnections connections =
            new PeerConnections(Map.of(2, NodeName.of("broker", 2), 10_001, NodeName.of("quorum", 1)));

    private static ByteBuffer firstRequest(String clientId) {
        ApiVersionsRequest request = new ApiVersionsRequest.Builder().build();
        ByteBuffer bytes =
                request.serializeWithHeader(new RequestHeader(ApiKeys.API_VERSIONS, request.version(), clientId, 0));
        return ByteBuffer.allocate(Integer.BYTES + bytes.remaining())
                .putInt(bytes.remaining())
                .put(bytes)
                .flip();
    }

    @ParameterizedTest
    @CsvSource({"broker-2-fetcher-0, broker-2", "2, broker-2", "raft-client-10001, quorum-1"})
    void theFirstNumberOfTheClientIdIsTheNode(String clientId, String node) {
        assertThat(connections.of(firstRequest(clientId))).contains(new NodeName(node));
    }

    @Test
    void aPartOfTheClientIdNamesNoNode() {
        for (int length = 0; length < 14 + "raft-client-10001".length(); length++) {
            assertThat(connections.of(firstRequest("raft-client-10001").limit(length)))
                    .isEmpty();
        }
    }

    @Test
    void anUnknownClientIsRefusedSoThatNoConnectionEscapesTheFaults() {
        assertThatThrownBy(() -> connections.of(firstRequest("adminclient-7")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("\"adminclient-7\"");
    }
}
