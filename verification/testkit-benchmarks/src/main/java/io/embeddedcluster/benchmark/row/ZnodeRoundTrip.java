package io.embeddedcluster.benchmark.row;

import io.embeddedcluster.benchmark.peer.Peer;

/** How long a client waits until a znode is created, without other requests at the same time. */
final class ZnodeRoundTrip implements Measurement {

    private static final int WARM_UP = 5_000;
    private static final int ZNODES = 5_000;

    @Override
    public void measure(Peer peer, Figures figures) throws Exception {
        long[] nanos = new long[ZNODES];
        try (ZooKeeperClient client = ZooKeeperClient.connect(peer.start().addresses())) {
            for (int i = -WARM_UP; i < ZNODES; i++) {
                long begin = System.nanoTime();
                client.create();
                if (i >= 0) {
                    nanos[i] = System.nanoTime() - begin;
                }
            }
        }
        figures.addPercentileMicros("znode created", nanos);
    }
}
