package io.embeddedcluster.internal.listener;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.host.live.TranslatedPort;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.KafkaFrameDecoder;
import io.embeddedcluster.internal.kafka.wire.MessageType;
import io.embeddedcluster.internal.kafka.wire.RequestFrame;
import io.embeddedcluster.internal.kafka.wire.ResponseFrame;
import io.embeddedcluster.internal.kafka.wire.WireMessage;
import io.embeddedcluster.internal.kafka.wire.message.FetchRequest;
import io.embeddedcluster.internal.kafka.wire.message.FetchResponse;
import io.embeddedcluster.internal.kafka.wire.message.FindCoordinatorRequest;
import io.embeddedcluster.internal.kafka.wire.message.FindCoordinatorResponse;
import io.embeddedcluster.internal.kafka.wire.message.HeartbeatRequest;
import io.embeddedcluster.internal.kafka.wire.message.HeartbeatResponse;
import io.embeddedcluster.internal.kafka.wire.message.ProduceRequest;
import io.embeddedcluster.internal.kafka.wire.message.ProduceResponse;
import io.embeddedcluster.internal.kafka.wire.message.ShareAcknowledgeRequest;
import io.embeddedcluster.internal.kafka.wire.message.ShareAcknowledgeResponse;
import io.embeddedcluster.internal.kafka.wire.message.ShareFetchRequest;
import io.embeddedcluster.internal.kafka.wire.message.ShareFetchResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** Responses whose addresses a client rarely uses. The test creates them itself, because no client can be forced to use them. */
class AdvertisedConnectionTest {

    private static final int UNANSWERED = 6;
    private static final int ANSWERED = 7;

    private final AdvertisedConnection connection =
            new AdvertisedConnection(new AdvertisedAddresses("docker", Map.of(1, 4001)));

    /** Sends a request after one that has no response, and returns the response that the client gets. */
    private <M extends WireMessage> M answer(
            ApiKey api, int version, WireMessage request, WireMessage response, MessageType<M> type) {
        for (int correlationId : List.of(UNANSWERED, ANSWERED)) {
            RequestFrame.encode(api, (short) version, correlationId, "shop", request)
                    .forEach(connection::fromClient);
        }
        KafkaFrameDecoder heard = new KafkaFrameDecoder(KafkaFrameDecoder.DEFAULT_MAX_FRAME_BYTES);
        for (ByteBuffer piece : ResponseFrame.encode(api, (short) version, ANSWERED, response)) {
            connection.fromUpstream(piece).forEach(heard::add);
        }
        ResponseFrame frame = ResponseFrame.parse(heard.next().orElseThrow());
        assertThat(frame.correlationId()).isEqualTo(ANSWERED);
        return frame.read(api, (short) version, type);
    }

    @Test
    void aBrokerThatIsNotTheLeaderReturnsTheAdvertisedAddressOfTheLeader() {
        ProduceResponse produced = new ProduceResponse()
                .nodeEndpoints(List.of(new ProduceResponse.NodeEndpoint()
                        .nodeId(1)
                        .host("127.0.0.1")
                        .port(9092)));
        assertThat(answer(ApiKey.PRODUCE, 12, new ProduceRequest(), produced, ProduceResponse.TYPE)
                        .nodeEndpoints())
                .singleElement()
                .hasToString("NodeEndpoint(nodeId=1, host=docker, port=4001, rack=null)");

        FetchResponse fetched = new FetchResponse()
                .nodeEndpoints(List.of(new FetchResponse.NodeEndpoint()
                        .nodeId(1)
                        .host("127.0.0.1")
                        .port(9092)));
        assertThat(answer(ApiKey.FETCH, 17, new FetchRequest(), fetched, FetchResponse.TYPE)
                        .nodeEndpoints())
                .singleElement()
                .hasToString("NodeEndpoint(nodeId=1, host=docker, port=4001, rack=null)");
    }

    @Test
    void defectClosesTheConnectionAndIsReportedButMalformedBytesAreNot() throws IOException {
        List<Throwable> defects = new CopyOnWriteArrayList<>();
        RuntimeException defect = new IllegalStateException("planted");
        try (ServerSocket broker = new ServerSocket(0, 2, InetAddress.getLoopbackAddress())) {
            String address = "127.0.0.1:" + broker.getLocalPort();

            sendNegativeLength(AdvertisedConnection.openPort(
                    address, () -> new AdvertisedAddresses("docker", Map.of()), defects::add));
            assertThat(defects).isEmpty();

            sendNegativeLength(AdvertisedConnection.openPort(
                    address,
                    () -> {
                        throw defect;
                    },
                    defects::add));
            assertThat(defects).containsExactly(defect);
        }
    }

    /** Returns when the port has closed the connection. */
    private static void sendNegativeLength(TranslatedPort port) throws IOException {
        try (port;
                Socket client = new Socket(InetAddress.getLoopbackAddress(), port.port())) {
            client.setSoTimeout(60_000);
            client.getOutputStream().write(new byte[] {-1, -1, -1, -1});
            assertThat(client.getInputStream().read()).isEqualTo(-1);
        } catch (SocketException isReset) {
            // The port has closed the connection before it has read the bytes.
        }
    }

    @Test
    void aShareConsumerGetsTheAdvertisedAddressOfTheLeader() {
        ShareFetchResponse fetched = new ShareFetchResponse()
                .nodeEndpoints(List.of(new ShareFetchResponse.NodeEndpoint()
                        .nodeId(1)
                        .host("127.0.0.1")
                        .port(9092)));
        ShareAcknowledgeResponse refused = new ShareAcknowledgeResponse()
                .nodeEndpoints(List.of(new ShareAcknowledgeResponse.NodeEndpoint()
                        .nodeId(1)
                        .host("127.0.0.1")
                        .port(9092)));

        assertThat(List.of(
                        answer(ApiKey.SHARE_FETCH, 2, new ShareFetchRequest(), fetched, ShareFetchResponse.TYPE)
                                .nodeEndpoints(),
                        answer(
                                        ApiKey.SHARE_ACKNOWLEDGE,
                                        2,
                                        new ShareAcknowledgeRequest(),
                                        refused,
                                        ShareAcknowledgeResponse.TYPE)
                                .nodeEndpoints()))
                .allSatisfy(endpoints -> assertThat(endpoints)
                        .hasToString("[NodeEndpoint(nodeId=1, host=docker, port=4001, rack=null)]"));
    }

    @Test
    void oldClientsGetOneCoordinator() {
        FindCoordinatorResponse found =
                new FindCoordinatorResponse().nodeId(1).host("127.0.0.1").port(9092);
        FindCoordinatorResponse heard =
                answer(ApiKey.FIND_COORDINATOR, 3, new FindCoordinatorRequest(), found, FindCoordinatorResponse.TYPE);
        assertThat(heard.host()).isEqualTo("docker");
        assertThat(heard.port()).isEqualTo(4001);
    }

    @Test
    void responsesWithoutAddressesAreNotChanged() {
        HeartbeatResponse alive = new HeartbeatResponse().throttleTimeMs(5);
        assertThat(answer(ApiKey.HEARTBEAT, 4, new HeartbeatRequest(), alive, HeartbeatResponse.TYPE))
                .isEqualTo(alive);
    }

    @Test
    void brokerWithoutAnotherAddressKeepsItsOwn() {
        FindCoordinatorResponse found =
                new FindCoordinatorResponse().nodeId(2).host("127.0.0.1").port(9092);
        assertThat(answer(
                        ApiKey.FIND_COORDINATOR, 3, new FindCoordinatorRequest(), found, FindCoordinatorResponse.TYPE))
                .isEqualTo(found);
    }
}
