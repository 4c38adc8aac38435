package io.embeddedcluster.benchmark.row;

import io.embeddedcluster.benchmark.peer.Peer;

/** Measures something in a new JVM. The JVM ends afterwards, so the measurement does not have to close anything. */
@FunctionalInterface
interface Measurement {

    /** Starts servers of the peer, and adds the measured figures. */
    void measure(Peer peer, Figures figures) throws Exception;
}
