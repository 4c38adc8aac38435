package io.embeddedcluster.internal.host;

import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * One end of an ordered, bidirectional stream of bytes, like a TCP connection.
 *
 * <p>If the peer does not read, and more than {@link #MAX_BACKLOG_BYTES} wait to be sent, the stream is reset.
 */
public interface Stream {

    /** The maximum number of bytes that wait to be sent. If there are more, the stream is reset. */
    long MAX_BACKLOG_BYTES = 256L << 20;

    /** The stream is {@linkplain #isWritable writable} if fewer bytes than this wait to be sent. */
    long MAX_WRITABLE_BACKLOG_BYTES = 64L << 10;

    /** {@return the other end, such as {@code broker-2} or {@code client 127.0.0.1:40112}} */
    String peer();

    /**
     * Returns the distinguished name in the TLS certificate of the other end, in the form of RFC 2253. It is known when the first bytes
     * arrive. Empty if the node has not asked for a certificate, or if the client has shown none.
     */
    default Optional<String> certificateName() {
        return Optional.empty();
    }

    /** {@return whether the other end is a node of this cluster, and not a client or an outside server} */
    boolean isInternal();

    /** {@return the local address that a client connected to, as {@code host:port}} */
    String localAddress();

    /** {@return whether data can still be sent} */
    boolean isOpen();

    /**
     * Returns whether the peer has read nearly all data that was sent. If not, {@link StreamHandler#onWritable} is called later. A server
     * that waits for this call before it sends the next response needs little memory for a client that reads slowly.
     */
    boolean isWritable();

    /**
     * Sends the remaining bytes of the buffers, in order, as one piece. The caller must not modify the buffers afterwards. Does nothing if
     * the stream is closed.
     */
    void send(ByteBuffer... buffers);

    /** Closes the stream after all data is sent. This side's handler gets no more events. */
    void close();

    /** Resets the stream at once. This side's handler gets no more events. */
    void reset();

    /** Stops or resumes the delivery of data to the handler. While it is stopped, new data waits. */
    void reading(boolean enabled);
}
