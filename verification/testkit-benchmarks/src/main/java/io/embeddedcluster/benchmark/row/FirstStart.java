package io.embeddedcluster.benchmark.row;

import io.embeddedcluster.benchmark.peer.Peer;

/** How long it takes from the start of a JVM until the servers serve clients. */
final class FirstStart implements Measurement {

    @Override
    public void measure(Peer peer, Figures figures) throws Exception {
        peer.start();
        figures.add("JVM start to a serving broker", Unit.MILLIS, JvmStart.millisAgo());
    }
}
