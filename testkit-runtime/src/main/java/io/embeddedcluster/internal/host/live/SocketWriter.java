package io.embeddedcluster.internal.host.live;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;

/** Writes to one socket with few system calls. Threading: the event loop of the socket. */
final class SocketWriter {

    /** Netty encrypts all that was written before it sends any of it. With slices, the client decrypts while the node still encrypts. */
    private static final int TLS_SLICE_BYTES = 64 * 1024;

    private final Channel channel;
    private boolean flushScheduled;

    SocketWriter(Channel channel) {
        this.channel = channel;
    }

    /** Writes the bytes, and releases them. The task runs when the write has succeeded or failed. */
    void write(ByteBuf bytes, Runnable done) {
        if (bytes.readableBytes() > TLS_SLICE_BYTES && channel.pipeline().get(TlsDetector.HANDLER) != null) {
            while (bytes.readableBytes() > TLS_SLICE_BYTES) {
                channel.writeAndFlush(bytes.readRetainedSlice(TLS_SLICE_BYTES));
            }
        }
        channel.write(bytes).addListener(written -> done.run());
        flushSoon();
    }

    /**
     * Sends the first write of each turn of the event loop at once, because the peer may wait for it. The other writes of this turn are
     * sent with one system call.
     */
    private void flushSoon() {
        if (flushScheduled) {
            return;
        }
        flushScheduled = true;
        channel.flush();
        channel.eventLoop().execute(() -> {
            flushScheduled = false;
            channel.flush();
        });
    }
}
