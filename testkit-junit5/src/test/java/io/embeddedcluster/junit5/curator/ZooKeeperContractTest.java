package io.embeddedcluster.junit5.curator;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.QuorumNode;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.RequestFaults;
import io.embeddedcluster.fault.ZooKeeperRequest;
import io.embeddedcluster.support.SystemContract;
import io.embeddedcluster.world.ReplicaSet;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class ZooKeeperContractTest extends SystemContract<Cluster> {

    private static final int SESSION_MILLIS = 1_500;

    private volatile ZooKeeper current;

    @Override
    protected boolean appendsToQueue() {
        return false;
    }

    @Override
    protected Cluster start() {
        return Cluster.builder().brokers(0).quorum(3).start();
    }

    @Override
    protected Optional<ReplicaSet> replicaSet(Cluster cluster) {
        return Optional.of(cluster.quorumReplicaSet());
    }

    @Override
    protected ClusterNode receiver(Cluster cluster) {
        return cluster.sessions().stream()
                .filter(session -> current != null && session.id() == current.getSessionId())
                .flatMap(session -> session.server().stream())
                .findFirst()
                .orElseGet(() -> cluster.quorum().get(0));
    }

    @Override
    protected RequestFaults<?> appends(Cluster cluster, ClusterNode node) {
        return cluster.faults().on((QuorumNode) node).request(ZooKeeperRequest.CREATE);
    }

    @Override
    protected Client connect(Cluster cluster) {
        return new Client() {
            private ZooKeeper open() throws IOException {
                if (current == null || !current.getState().isAlive()) {
                    current = new ZooKeeper(cluster.quorumConnectString(), SESSION_MILLIS, event -> {});
                }
                return current;
            }

            @Override
            public boolean append(String value) {
                return attempt(() -> open().create(
                                        "/list-" + value.replaceAll("[^\\w-]", "") + "#",
                                        new byte[0],
                                        ZooDefs.Ids.OPEN_ACL_UNSAFE,
                                        CreateMode.PERSISTENT_SEQUENTIAL))
                        .isPresent();
            }

            @Override
            public List<String> stored() {
                List<String> values = new ArrayList<>();
                cluster.await()
                        .until(
                                "the client has read the list",
                                () -> attempt(() -> {
                                            open().sync("/");
                                            open().getChildren("/", false).stream()
                                                    .filter(name -> name.startsWith("list-"))
                                                    .forEach(name -> values.add(
                                                            name.substring("list-".length(), name.indexOf('#'))));
                                            return values;
                                        })
                                        .isPresent());
                return values;
            }

            @Override
            public void close() {
                attempt(() -> current == null || current.close(SESSION_MILLIS));
            }
        };
    }

    /** {@return the result; empty if the client has lost its connection or its session} */
    private static <T> Optional<T> attempt(Callable<T> call) {
        try {
            return Optional.of(call.call());
        } catch (KeeperException unknown) {
            return Optional.empty();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
