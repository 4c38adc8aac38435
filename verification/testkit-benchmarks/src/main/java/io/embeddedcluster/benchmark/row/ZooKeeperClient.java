package io.embeddedcluster.benchmark.row;

import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/** ZooKeeper's own client. */
record ZooKeeperClient(ZooKeeper client) implements AutoCloseable {

    private static final int SESSION_MILLIS = 30_000;

    /** Connects to one of these servers. */
    static ZooKeeperClient connect(String addresses) throws Exception {
        CountDownLatch connected = new CountDownLatch(1);
        ZooKeeper client = new ZooKeeper(addresses, SESSION_MILLIS, event -> {
            if (event.getState() == KeeperState.SyncConnected) {
                connected.countDown();
            }
        });
        if (!connected.await(60, TimeUnit.SECONDS)) {
            throw new IllegalStateException("the client did not connect to " + addresses);
        }
        return new ZooKeeperClient(client);
    }

    /** Begins to connect and to create a znode, and returns at once. Runs the task if the first attempt succeeds. */
    static ZooKeeperClient connectAndCreate(String addresses, Runnable onCreated) throws IOException {
        ZooKeeper client = new ZooKeeper(addresses, SESSION_MILLIS, event -> {});
        client.create(
                "/n-",
                new byte[100],
                ZooDefs.Ids.OPEN_ACL_UNSAFE,
                CreateMode.PERSISTENT_SEQUENTIAL,
                (code, path, context, name) -> {
                    if (code == KeeperException.Code.OK.intValue()) {
                        onCreated.run();
                    }
                },
                null);
        return new ZooKeeperClient(client);
    }

    /** Creates a znode of 100 bytes. Retries after a connection loss, as an application does. */
    void create() throws KeeperException, InterruptedException {
        while (true) {
            try {
                client.create("/n-", new byte[100], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
                return;
            } catch (KeeperException.ConnectionLossException again) {
                // It does not matter whether this create succeeded.
            }
        }
    }

    @Override
    public void close() {
        try {
            client.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
