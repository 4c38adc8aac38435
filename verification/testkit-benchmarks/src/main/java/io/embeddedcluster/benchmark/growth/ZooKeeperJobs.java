package io.embeddedcluster.benchmark.growth;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.QuorumNode;
import io.embeddedcluster.Session;
import io.embeddedcluster.world.World;
import java.io.IOException;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/** An ensemble of three servers, with ZooKeeper's own client. */
final class ZooKeeperJobs {

    private ZooKeeperJobs() {}

    static void znodes(Run run) throws Exception {
        Cluster cluster = start(run);
        World world = run.own(World.of(cluster));
        ZooKeeper client = connect(run, cluster);
        ZooKeeper owner = connect(run, cluster);
        pipeline(
                run,
                client,
                "wire: create each",
                path -> client.create(
                        path,
                        new byte[100],
                        ZooDefs.Ids.OPEN_ACL_UNSAFE,
                        CreateMode.PERSISTENT,
                        (_, _, _, _) -> {},
                        null));
        run.read("wire: list the children", () -> client.getChildren("/", false));
        pipeline(run, client, "wire: watch each", path -> client.exists(path, true, (_, _, _, _) -> {}, null));
        pipeline(
                run,
                client,
                "wire: change each",
                path -> client.setData(path, new byte[100], 0, (_, _, _, _) -> {}, null));
        run.read("`znodes()`", cluster::znodes);
        run.read("`history().findings()`", cluster.history()::findings);
        run.inspect(cluster, world);
        run.once("wire: delete all in one `multi`", () -> client.multi(run.list(i -> Op.delete("/n" + i, 1))));
        owner.multi(run.list(
                _ -> Op.create("/e", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL)));
        run.once("wire: close the session that owns all", owner::close);
        run.once("wipe a server, start it, and recover", () -> {
            QuorumNode node = cluster.quorumNode(cluster.quorumLeader().id() % 3 + 1);
            node.kill();
            node.wipe();
            node.start();
            cluster.await().isRecovered();
        });
    }

    static void sessions(Run run) throws Exception {
        Cluster cluster = start(run);
        World world = run.own(World.of(cluster));
        run.each(
                "wire: connect each, and create a znode",
                _ -> connect(run, cluster)
                        .create("/lock", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL));
        run.read("`sessions()`", cluster::sessions);
        run.inspect(cluster, world);
        run.once("`expire()` for each", () -> cluster.sessions().forEach(Session::expire));
    }

    private static Cluster start(Run run) {
        return run.own(Cluster.builder()
                .brokers(0)
                .quorum(3)
                .quorumConfig("maxClientCnxns", "0")
                .history(true)
                .start());
    }

    /** A client sleeps for 100 ms when it closes, so another thread closes it. */
    private static ZooKeeper connect(Run run, Cluster cluster) throws IOException {
        ZooKeeper client = new ZooKeeper(cluster.quorumConnectString(), 30_000, _ -> {});
        run.<AutoCloseable>own(() -> Thread.startVirtualThread(new FutureTask<>(() -> client.close(0))));
        return client;
    }

    /** The last answer comes after all others. If a write has failed, the deletion of all znodes fails later. */
    private static void pipeline(Run run, ZooKeeper client, String job, Consumer<String> request) throws Exception {
        run.once(job, () -> {
            run.list(i -> "/n" + i).forEach(request);
            client.exists("/", false);
        });
    }
}
