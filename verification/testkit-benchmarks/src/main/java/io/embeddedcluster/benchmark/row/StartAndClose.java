package io.embeddedcluster.benchmark.row;

import io.embeddedcluster.benchmark.peer.Peer;
import io.embeddedcluster.benchmark.peer.Servers;
import java.util.Arrays;

/** How long ten test classes wait for the start and the end of their servers. */
final class StartAndClose implements Measurement {

    private static final int STARTS = 10;

    /** The last starts, whose median counts. */
    private static final int LATER = 3;

    @Override
    public void measure(Peer peer, Figures figures) throws Exception {
        // New processes gain nothing from earlier starts, and ten starts of these servers take minutes.
        int count = peer.hasProcesses() && !peer.size().hasKeys() ? 2 : STARTS;
        long[] starts = new long[count];
        long[] closes = new long[count];
        for (int i = 0; i < count; i++) {
            long begin = System.nanoTime();
            Servers servers = peer.start();
            long up = System.nanoTime();
            servers.close();
            starts[i] = up - begin;
            closes[i] = System.nanoTime() - up;
        }
        figures.addMedianMillis("start, the second in a JVM", starts[1]);
        if (count == STARTS) {
            figures.addMedianMillis("start, later", Arrays.copyOfRange(starts, STARTS - LATER, STARTS));
        }
        figures.addMedianMillis("close", closes);
    }
}
