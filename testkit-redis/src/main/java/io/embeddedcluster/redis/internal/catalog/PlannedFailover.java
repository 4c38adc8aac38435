package io.embeddedcluster.redis.internal.catalog;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.engine.InjectedFault;
import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.engine.live.LiveNodes;
import io.embeddedcluster.redis.internal.node.ServerRole;
import io.embeddedcluster.world.ClusterStateException;
import java.time.Duration;
import java.util.Optional;

/**
 * Lets a master hand its role to a replica without the loss of a write, or asks a sentinel for a failover.
 *
 * @spec https://redis.io/docs/latest/commands/cluster-failover/ CLUSTER FAILOVER
 * @spec https://redis.io/docs/latest/commands/failover/ FAILOVER
 */
record PlannedFailover(Operator operator, ClusterNode master) implements InjectedFault {

    /** A replica of a cluster gives an attempt up after five seconds. */
    private static final Duration ATTEMPT = Duration.ofSeconds(5);

    private static final Duration ATTEMPT_LIMIT = ATTEMPT.plusSeconds(1);

    /** Masters do not vote twice for the same shard within two node timeouts, so an attempt soon after another failover can fail. */
    private static final int ATTEMPT_COUNT = 3;

    /** Returns when the master has become a replica of its successor. */
    static PlannedFailover begin(Operator operator, ClusterNode master) {
        if (!operator.masters().contains(master) || operator.replicasOf(master).isEmpty()) {
            throw new IllegalArgumentException(
                    "master: " + master.name() + " (expected: a running master with a running replica)");
        }
        handOver(operator, master);
        return new PlannedFailover(operator, master);
    }

    private static void handOver(Operator operator, ClusterNode master) {
        Optional<Integer> slot = operator.firstSlotOf(master);
        for (int attempt = 0; attempt < ATTEMPT_COUNT && operator.masters().contains(master); attempt++) {
            Polling.ask(
                            "a replica has the data of " + master.name(),
                            ATTEMPT,
                            () -> successor(operator, master),
                            Optional::isPresent)
                    .ifPresent(replica -> request(operator, master, replica));
        }
        Optional<ClusterNode> next = operator.masterOf(master);
        if (next.isEmpty()) {
            throw new ClusterStateException("no replica has taken over from " + master.name()
                    + " (expected: a replica that reaches its master, and in a cluster the majority of the masters)");
        }
        slot.ifPresent(owned ->
                Polling.await("all servers know the new master", ATTEMPT, () -> operator.allKnow(owned, next.get())));
    }

    private static Optional<ClusterNode> successor(Operator operator, ClusterNode master) {
        return operator.replicasOf(master).stream()
                .filter(replica -> hasData(operator, replica))
                .findFirst();
    }

    private static boolean hasData(Operator operator, ClusterNode node) {
        return operator.role(node).filter(ServerRole::hasData).isPresent();
    }

    private static void request(Operator operator, ClusterNode master, ClusterNode replica) {
        if (operator.engine().isCluster()) {
            operator.send(replica, "CLUSTER", "FAILOVER");
        } else if (operator.plan().hasSentinels()) {
            Polling.await(
                    "a sentinel begins a failover",
                    ATTEMPT,
                    () -> !operator.ownerOf(0).equals(master)
                            || operator.engine().topology().sentinels().failOver());
        } else {
            operator.send(master, "FAILOVER", "TIMEOUT", ATTEMPT.toMillis());
        }
        Polling.await(
                master.name() + " follows its successor",
                ATTEMPT_LIMIT,
                () -> operator.engine().isClosed()
                        || (operator.masterOf(master).isPresent() && hasData(operator, master)));
    }

    @Override
    public long timesFired() {
        return 1;
    }

    /** Servers without a cluster and sentinels forget their new roles when they restart, and their clients know only the first master. So it gets its role back. */
    @Override
    public void end() {
        if (!operator.engine().isCluster() && !operator.plan().hasSentinels()) {
            operator.finish("the failover of " + master.name(), this::handBack);
        }
    }

    private void handBack() {
        Optional<ClusterNode> successor = operator.masterOf(master).filter(operator.masters()::contains);
        if (successor.isPresent()) {
            handOver(operator, successor.get());
            return;
        }
        // The test has stopped or restarted one of the two servers.
        if (operator.role(master).isPresent()) {
            operator.send(master, "REPLICAOF", "NO", "ONE");
        }
        int port = operator.engine().topology().server(master.id()).replicationPort();
        operator.masters().stream()
                .filter(other -> !other.equals(master))
                .forEach(other -> operator.send(other, "REPLICAOF", LiveNodes.ADDRESS, port));
    }
}
