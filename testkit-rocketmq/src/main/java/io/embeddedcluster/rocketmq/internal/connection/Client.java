package io.embeddedcluster.rocketmq.internal.connection;

import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.host.Stream;
import io.embeddedcluster.internal.host.StreamHandler;
import io.embeddedcluster.internal.passage.Outbox;
import io.embeddedcluster.rocketmq.internal.wire.Frame;
import io.embeddedcluster.rocketmq.internal.wire.FrameReader;
import io.embeddedcluster.rocketmq.internal.wire.MalformedFrameException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** The connection of one client. It has many requests at a time, and their responses leave in any order. */
public final class Client implements StreamHandler {

    final Handlers node;
    private final Stream stream;
    private final Outbox outbox;
    private final FrameReader reader = new FrameReader();
    private final List<Runnable> whenEnded = new ArrayList<>();
    private String id = "";
    private boolean hasSpoken;
    private boolean isOpen = true;

    Client(Handlers node, Stream stream) {
        this.node = node;
        this.stream = stream;
        this.outbox = new Outbox(node.host, stream::send, this::reset);
    }

    /** {@return the client in the journal, such as {@code client 127.0.0.1:40112}} */
    public String peer() {
        return stream.peer();
    }

    /** {@return the address of the client, as {@code host:port}} */
    public String address() {
        return peer().substring(peer().indexOf(' ') + 1);
    }

    /** {@return the id that the client has given in a heartbeat on this connection, or an empty string} */
    public String id() {
        return id;
    }

    /** Notes the id from a heartbeat. */
    public void identify(String clientId) {
        id = clientId;
    }

    /** {@return whether the connection still exists} */
    public boolean isOpen() {
        return isOpen;
    }

    /** Runs the action when the connection has ended, unless the node ends first. */
    public void whenEnded(Runnable action) {
        if (isOpen) {
            whenEnded.add(action);
        } else {
            node.host.execute(action);
        }
    }

    /** Sends a one-way request of the broker. Faults see it as a message. */
    public void ask(Frame request) {
        outbox.sendMessage(() -> send(request), () -> EdgeRequests.of(this, request, EdgeRequest.MESSAGE));
    }

    /** Sends a frame that no fault selects. */
    public void send(Frame frame) {
        stream.send(frame.encode());
    }

    @Override
    public void onBytes(ByteBuffer bytes) {
        if (!hasSpoken && bytes.hasRemaining()) {
            hasSpoken = true;
            Unsupported.adviceOnConnection(bytes.get(bytes.position())).ifPresent(this::refuse);
        }
        ByteBuffer rest = bytes.slice();
        try {
            while (isOpen && rest.hasRemaining()) {
                Frame frame = reader.next(rest);
                if (frame != null && !frame.isResponse()) {
                    new Exchange(this, frame).begin();
                }
            }
        } catch (MalformedFrameException malformed) {
            close(String.valueOf(malformed.getMessage()));
        }
    }

    private void refuse(String advice) {
        node.warnOnce(advice);
        if (advice.equals(Unsupported.GRPC)) {
            stream.send(Unsupported.goAway());
        }
        close(advice);
    }

    /** Closes the connection after all earlier data, and writes the reason into the journal. */
    public void close(String reason) {
        if (isOpen) {
            node.host.journal().record("connection-closed", "peer=" + peer() + " reason=" + reason);
            stream.close();
            onClosed(reason);
        }
    }

    void reset() {
        stream.reset();
        onClosed("reset");
    }

    /** The actions run later, because a fault can end a connection in the middle of the work for another client. */
    @Override
    public void onClosed(String reason) {
        if (isOpen) {
            isOpen = false;
            whenEnded.forEach(node.host::execute);
        }
    }
}
