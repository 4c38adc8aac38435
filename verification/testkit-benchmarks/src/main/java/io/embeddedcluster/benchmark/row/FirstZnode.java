package io.embeddedcluster.benchmark.row;

import io.embeddedcluster.benchmark.peer.Peer;

/** How long it takes from the start of a JVM until a test has created a znode. */
final class FirstZnode implements Measurement {

    @Override
    public void measure(Peer peer, Figures figures) throws Exception {
        try (ZooKeeperClient client = ZooKeeperClient.connect(peer.start().addresses())) {
            client.create();
            figures.add("JVM start to first created znode", Unit.MILLIS, JvmStart.millisAgo());
        }
    }
}
