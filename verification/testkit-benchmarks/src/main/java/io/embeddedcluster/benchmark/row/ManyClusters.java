package io.embeddedcluster.benchmark.row;

import io.embeddedcluster.benchmark.peer.Peer;
import io.embeddedcluster.benchmark.peer.Servers;
import java.util.ArrayList;
import java.util.List;

/** How many clusters can run at the same time, calculated from the memory that a few more clusters need. */
final class ManyClusters implements Measurement {

    private static final int CLUSTERS = 5;
    private static final double BYTES = 1 << 30;

    @Override
    public void measure(Peer peer, Figures figures) throws Exception {
        List<Servers> running = new ArrayList<>();
        running.add(peer.start()); // includes the memory that all clusters share
        long before = Heap.usedBytes();
        for (int i = 0; i < CLUSTERS; i++) {
            running.add(peer.start());
        }
        double each = (Heap.usedBytes() - before) / (double) CLUSTERS;
        figures.add("clusters of which 1 GiB of heap has room", Unit.CLUSTERS, BYTES / each);
        for (Servers servers : running) {
            servers.close();
        }
    }
}
