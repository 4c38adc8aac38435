package io.embeddedcluster.internal.http;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.Stream;
import io.embeddedcluster.internal.host.StreamHandler;
import io.embeddedcluster.internal.passage.WaitingBytes;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Function;

/** The connection of one client to a stub. Its requests pass one by one. If the link cannot read a request, all further data passes as bytes. */
final class StubConnection implements StreamHandler {

    /** A smaller request always has room. */
    private static final int LARGE_BYTES = 256 << 10;

    final Host host;
    final HttpStub stub;
    final Stream client;
    final Upstream upstream;

    private final WaitingBytes unread = new WaitingBytes();
    private IncomingRequest incoming = new IncomingRequest();
    private Optional<Exchange> present = Optional.empty();
    private Optional<String> unreadReason = Optional.empty();
    private boolean isInLoop;

    StubConnection(Host host, HttpStub stub, Stream client, Function<StreamHandler, Stream> connect) {
        this.host = host;
        this.stub = stub;
        this.client = client;
        upstream = new Upstream(connect, new OfStub());
        upstream.open();
    }

    @Override
    public void onBytes(ByteBuffer bytes) {
        unread.add(bytes);
        advance();
    }

    private void advance() {
        if (isInLoop) {
            return;
        }
        isInLoop = true;
        while (present.isEmpty() && unread.sizeBytes() > 0 && client.isOpen() && takeRequest()) {
            // The link can have answered the request by itself.
        }
        isInLoop = false;
        client.reading(
                unreadReason.isEmpty() ? unread.sizeBytes() < IncomingRequest.MOST_BYTES : upstream.isWritable());
    }

    private boolean takeRequest() {
        unreadReason = unreadReason.or(() -> incoming.read(unread));
        if (unreadReason.isEmpty() && incoming.heldBytes() > LARGE_BYTES && !stub.hasRoom()) {
            unreadReason = Optional.of("large requests at the same time would fill the heap (expected: a larger -Xmx)");
        }
        if (unreadReason.isPresent()) {
            passUnread(unreadReason.get());
            return false;
        }
        if (incoming.takeNeedOfContinue()) {
            send("HTTP/1.1 100 Continue\r\n\r\n");
        }
        Optional<Exchange> next = incoming.call().map(call -> new Exchange(this, call));
        next.ifPresent(exchange -> {
            incoming = new IncomingRequest();
            present = next;
            exchange.begin();
        });
        return next.isPresent();
    }

    /** {@return how many bytes of the heap the requests of this connection fill} */
    long heldBytes() {
        return (long) incoming.heldBytes() + present.map(Exchange::requestBytes).orElse(0);
    }

    private void passUnread(String reason) {
        stub.log().addUnread(reason);
        if (incoming.bytes().hasRemaining()) {
            upstream.send(incoming.bytes());
            incoming = new IncomingRequest();
        }
        upstream.send(unread.takeAll());
    }

    void send(String text) {
        client.send(StandardCharsets.ISO_8859_1.encode(text));
    }

    /** Sends bytes of the stub, no faster than the client takes them. */
    void pass(ByteBuffer bytes) {
        if (bytes.hasRemaining()) {
            client.send(bytes);
        }
        upstream.reading(client.isWritable() || !client.isOpen());
    }

    /** The present request has its answer. */
    void next() {
        present = Optional.empty();
        if (client.isOpen()) {
            advance();
        } else {
            upstream.close();
        }
    }

    /** The stub does not speak HTTP/1.1, so the client gets its bytes as they are. */
    void giveUp(ByteBuffer ofStub) {
        unreadReason = Optional.of(IncomingRequest.OTHER_PROTOCOL);
        pass(ofStub);
        next();
    }

    /** Resets the connection if its client waits for an answer that never comes. */
    void endSilence() {
        present.filter(Exchange::isDropped).ifPresent(any -> end(true, true));
    }

    /** Ends the connection of the client, as a fault or the stub does. */
    void end(boolean isReset, boolean isFault) {
        if (isReset) {
            client.reset();
        } else {
            client.close();
        }
        clientHasGone(isFault);
    }

    private void clientHasGone(boolean isFault) {
        stub.forget(this);
        present.ifPresentOrElse(exchange -> exchange.clientHasGone(isFault), upstream::close);
    }

    @Override
    public void onWritable() {
        upstream.reading(true);
    }

    @Override
    public void onClosed(String reason) {
        clientHasGone(false);
    }

    @Override
    public void onAborted(String reason) {
        clientHasGone(true);
    }

    private final class OfStub implements StreamHandler {

        @Override
        public void onBytes(ByteBuffer bytes) {
            present.ifPresentOrElse(exchange -> exchange.onBytesOfStub(bytes), () -> pass(bytes));
        }

        @Override
        public void onWritable() {
            advance();
        }

        @Override
        public void onClosed(String reason) {
            stubHasEnded(false);
        }

        @Override
        public void onFailed(String reason) {
            stubHasEnded(true);
        }

        private void stubHasEnded(boolean isReset) {
            present.ifPresentOrElse(exchange -> exchange.stubHasEnded(isReset), () -> end(isReset, false));
        }
    }
}
