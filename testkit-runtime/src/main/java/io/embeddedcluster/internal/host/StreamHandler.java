package io.embeddedcluster.internal.host;

import java.nio.ByteBuffer;

/** Receives the events of one {@link Stream}. */
public interface StreamHandler {

    /** The connection is established. Not called on the accepting side. */
    default void onOpen() {}

    /** Data has arrived. Its boundaries have no meaning. The handler may keep the buffer, because nothing modifies it. */
    void onBytes(ByteBuffer bytes);

    /** The stream is writable again. */
    default void onWritable() {}

    /**
     * The stream has ended, and this side did not close it: the peer closed or reset it, refused it, or could not be reached. This is the
     * last event.
     *
     * @param reason the reason in words, for the journal
     */
    void onClosed(String reason);

    /**
     * The peer has reset the stream. If the peer is a node of this cluster, its process has ended. By default, this calls
     * {@link #onClosed}.
     */
    default void onReset(String reason) {
        onClosed(reason);
    }

    /** A TCP connection has ended with an error, such as a reset. By default, this calls {@link #onClosed}. */
    default void onFailed(String reason) {
        onClosed(reason);
    }

    /** A fault or a limit has reset a TCP connection at this end. By default, this calls {@link #onClosed}. */
    default void onAborted(String reason) {
        onClosed(reason);
    }
}
