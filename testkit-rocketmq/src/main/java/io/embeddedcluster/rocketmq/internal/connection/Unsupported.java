package io.embeddedcluster.rocketmq.internal.connection;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Recognizes the features of RocketMQ that our nodes do not have, and says what to do instead. */
final class Unsupported {

    private static final String GRPC =
            "the testkit does not serve the gRPC client (rocketmq-client-java); use rocketmq-client";

    static final String TLS =
            "the testkit serves neither TLS nor the gRPC client (rocketmq-client-java); use rocketmq-client without TLS";
    private static final int TLS_HANDSHAKE = 0x16;
    private static final int HTTP2_SETTINGS = 4;
    private static final int HTTP2_GOAWAY = 7;
    private static final int HTTP2_PROTOCOL_ERROR = 1;

    private Unsupported() {}

    // Reference rocketmq#what-is-not-supported: Requests for POP consumption, for ACLs, or from [unlisted `mqadmin`
    // commands](#mqadmin) get the response code 3 (not supported). The response says what to do, or the node logs a
    // warning.
    static Optional<String> adviceOnRequest(int code) {
        if (code == 400 || code == 401 || (code >= 200_050 && code <= 200_056)) {
            return Optional.of("the testkit has no POP consumers and assigns no queues; use setClientRebalance(true)");
        }
        if ((code >= 50 && code <= 54) || (code >= 3001 && code <= 3010)) {
            return Optional.of("the testkit has no users and no ACLs; test them against a real broker");
        }
        return Optional.empty();
    }

    // Reference rocketmq#what-is-not-supported: If a client uses gRPC or TLS, the node closes the connection, and logs
    // a warning that says what to do.
    /** No frame begins with one of these bytes, because it would be too long. */
    static Optional<String> adviceOnConnection(byte firstByte) {
        return switch (firstByte) {
            case 'P' -> Optional.of(GRPC);
            case TLS_HANDSHAKE -> Optional.of(TLS);
            default -> Optional.empty();
        };
    }

    /** {@return the end of an HTTP/2 connection} A gRPC client shows its text in the exception. */
    static ByteBuffer goAway() {
        byte[] text = GRPC.getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(26 + text.length)
                .putInt(HTTP2_SETTINGS)
                .put(new byte[5])
                .putInt((8 + text.length) << 8 | HTTP2_GOAWAY)
                .put(new byte[5])
                .putInt(0)
                .putInt(HTTP2_PROTOCOL_ERROR)
                .put(text)
                .flip();
    }
}
