package io.embeddedcluster.benchmark.row;

import io.embeddedcluster.benchmark.peer.Peer;
import io.embeddedcluster.benchmark.peer.Servers;

/** How long it takes from the start of a JVM until a test has created a znode. */
final class FirstZnode implements FirstUse {

    @Override
    public void use(Peer peer, Servers servers, Figures figures) throws Exception {
        try (ZooKeeperClient client = ZooKeeperClient.connect(servers.addresses())) {
            client.create();
            figures.add("JVM start to first created znode", Unit.MILLIS, JvmStart.millisAgo());
        }
    }
}
