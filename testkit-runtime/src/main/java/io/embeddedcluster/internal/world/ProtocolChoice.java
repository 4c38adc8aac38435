package io.embeddedcluster.internal.world;

import io.embeddedcluster.internal.engine.process.ClientRelay;
import io.embeddedcluster.internal.host.Stream;
import io.embeddedcluster.internal.host.StreamHandler;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Function;

/** A connection whose client speaks first. Its first byte decides whether the link can read it. Threading: the event loop of the link. */
final class ProtocolChoice {
    private static final byte TLS_HANDSHAKE = 0x16;

    private final Stream client;
    private final ClientRelay plain;
    private final ClientRelay encrypted;
    private final End near = new End();
    private final End far = new End();
    private final Stream server;

    private ProtocolChoice(
            Stream client, Function<StreamHandler, Stream> connect, ClientRelay plain, ClientRelay encrypted) {
        this.client = client;
        this.plain = plain;
        this.encrypted = encrypted;
        client.reading(false); // until the server has accepted the connection
        server = connect.apply(far);
    }

    static ClientRelay between(ClientRelay plain, ClientRelay encrypted) {
        return (client, connect) -> new ProtocolChoice(client, connect, plain, encrypted).near;
    }

    private void choose(ClientRelay relay) {
        near.next = Optional.of(relay.join(client, handler -> {
            far.next = Optional.of(handler);
            return server;
        }));
        far.next.orElseThrow().onOpen();
    }

    private void close() {
        client.close();
        server.close();
    }

    private final class End implements StreamHandler {
        private Optional<StreamHandler> next = Optional.empty();

        @Override
        public void onOpen() {
            client.reading(true);
        }

        @Override
        public void onBytes(ByteBuffer bytes) {
            if (next.isEmpty()) {
                choose(this == far || bytes.get(bytes.position()) == TLS_HANDSHAKE ? encrypted : plain);
            }
            next.orElseThrow().onBytes(bytes);
        }

        @Override
        public void onWritable() {
            next.ifPresent(StreamHandler::onWritable);
        }

        @Override
        public void onClosed(String reason) {
            next.ifPresentOrElse(handler -> handler.onClosed(reason), ProtocolChoice.this::close);
        }

        @Override
        public void onFailed(String reason) {
            next.ifPresentOrElse(handler -> handler.onFailed(reason), ProtocolChoice.this::close);
        }
    }
}
