package io.embeddedcluster.internal.zookeeper.server;

import java.nio.ByteBuffer;

/**
 * Sees the requests and replies on one connection of a client that is not a node of the cluster. It must not change or keep a buffer.
 *
 * <p>Threading: the node's event loop.
 */
public interface ConnectionObserver {

    /** Ignores everything. */
    ConnectionObserver NONE = new ConnectionObserver() {};

    /** The connect request has arrived. It names the highest zxid that the client has seen. */
    default void connected(long seenZxid) {}

    /** A later request has arrived. The buffer begins with its header, and can be malformed. */
    default void requested(long session, ByteBuffer request) {}

    /** The server has applied the log entry of a request, and is now at this zxid. */
    default void applied(int xid, long zxid) {}

    /** A reply leaves the server next. The buffer begins with the length of the frame. */
    default void replied(ByteBuffer frame) {}

    /** The connection has ended, so no reply follows. */
    default void closed() {}
}
