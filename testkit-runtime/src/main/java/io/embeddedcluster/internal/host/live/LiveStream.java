package io.embeddedcluster.internal.host.live;

import io.embeddedcluster.internal.host.Link;
import io.embeddedcluster.internal.host.RunEnd;
import io.embeddedcluster.internal.host.Stream;
import io.embeddedcluster.internal.host.StreamHandler;

/** A stream of the live host: over TCP, or in memory between two nodes. */
interface LiveStream extends Stream {

    /** Sets the handler of an accepted stream. Must be called before data is delivered. */
    void handleWith(StreamHandler handler);

    /** {@return the link over which this end sends} */
    Link outgoing();

    /** Resets the connection because of a fault. Both ends are notified. */
    void breakOff();

    /** Ends the stream together with the run of its node. */
    void end(RunEnd how);

    /** Continues after a pause of the node. Reads only if the node itself has not stopped reading. */
    void restoreReading();
}
