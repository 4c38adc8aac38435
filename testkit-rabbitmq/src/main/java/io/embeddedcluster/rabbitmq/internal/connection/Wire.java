package io.embeddedcluster.rabbitmq.internal.connection;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.Stream;
import io.embeddedcluster.rabbitmq.internal.cluster.RabbitConfig;
import io.embeddedcluster.rabbitmq.internal.wire.FrameWriter;
import io.embeddedcluster.rabbitmq.internal.wire.ServerMethod;

/** The frames that a node sends on one socket. All frames of one turn of the event loop leave together. */
final class Wire {

    private final Host host;
    private final Stream stream;
    private final FrameWriter frames = new FrameWriter();
    private int frameMaxBytes = RabbitConfig.LEAST_FRAME_BYTES;
    private boolean hasSent;
    private boolean hasBeaten;

    Wire(Host host, Stream stream) {
        this.host = host;
        this.stream = stream;
    }

    Stream stream() {
        return stream;
    }

    /** {@return the client's end of the socket, as {@code host:port}} */
    String peerAddress() {
        return stream.peer().substring(stream.peer().lastIndexOf(' ') + 1);
    }

    int frameMaxBytes() {
        return frameMaxBytes;
    }

    void limitFrames(int bytes) {
        frameMaxBytes = bytes;
    }

    void write(int channel, ServerMethod method) {
        flushLater();
        frames.method(channel, method, frameMaxBytes);
        hasSent = true;
    }

    /** Sends a heartbeat, unless a method has left since the last call. As in RabbitMQ, the first call always sends one. */
    void beat() {
        if (!hasSent || !hasBeaten) {
            flushLater();
            frames.heartbeat();
        }
        hasBeaten = true;
        hasSent = false;
    }

    private void flushLater() {
        if (frames.isEmpty()) {
            host.execute(this::flush);
        }
    }

    void flush() {
        if (!frames.isEmpty()) {
            stream.send(frames.drain());
        }
    }
}
