package io.embeddedcluster.internal.host.live;

import io.embeddedcluster.internal.host.NodeEnd;
import io.embeddedcluster.internal.host.Stream;
import io.embeddedcluster.internal.host.StreamHandler;

/** A stream of the live host: over TCP, or in memory between two nodes. */
public interface LiveStream extends Stream {

    /** Sets the handler of an accepted stream. Must be called before data is delivered. */
    void handleWith(StreamHandler handler);

    /** Resets the connection because of a fault. Both ends are notified. */
    void breakOff();

    /** {@return whether both ends have opened the connection} */
    boolean isEstablished();

    /** {@return the route of the packets that this end sends} */
    Route sending();

    /** {@return the route of the packets that the other end sends} */
    Route receiving();

    /** Ends the stream together with the run of its node. */
    void end(NodeEnd how);

    /** Continues after a pause of the node. Reads only if the node itself has not stopped reading. */
    void restoreReading();
}
