package io.embeddedcluster.redis.internal.node;

import io.embeddedcluster.redis.internal.command.Settings;
import io.embeddedcluster.redis.internal.command.acl.User;
import io.embeddedcluster.redis.internal.history.WriteLedger;
import io.embeddedcluster.redis.internal.recording.RedisRecording;
import io.embeddedcluster.redis.internal.replication.Directory;
import io.embeddedcluster.redis.internal.sentinel.SentinelSeat;
import io.embeddedcluster.redis.internal.slots.ClusterPlan;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * What a node gets from outside for one run.
 *
 * @param settings the configuration at the start
 * @param directory finds the other nodes
 * @param exit ends the node, for a reason that a real server would write into its log. Returns the exception that stops the present task
 * @param ledger remembers what all nodes promise to clients
 * @param heap counts the heap that all nodes use
 * @param seat the place of the node in its cluster; empty for a server without a cluster
 * @param frozenTopology the old replies about the cluster that a fault makes the node give
 * @param recording gets the requests of clients and their replies, while it is on
 * @param users of the configuration
 * @param hasConfigFile whether {@code CONFIG REWRITE} keeps the configuration for the next run
 * @param sentinel empty unless the node is a sentinel
 */
public record NodeSetup(
        Settings settings,
        Directory directory,
        Function<String, ? extends Error> exit,
        WriteLedger ledger,
        ClusterHeap heap,
        Optional<ClusterPlan.Seat> seat,
        FrozenTopology frozenTopology,
        RedisRecording recording,
        List<User> users,
        boolean hasConfigFile,
        Optional<SentinelSeat> sentinel) {

    /** Makes the setup of a server without a cluster and without a history. */
    public NodeSetup(
            Settings settings, Directory directory, Function<String, ? extends Error> exit, WriteLedger ledger) {
        this(
                settings,
                directory,
                exit,
                ledger,
                new ClusterHeap(1),
                Optional.empty(),
                new FrozenTopology(),
                new RedisRecording(() -> 0),
                List.of(),
                false,
                Optional.empty());
    }
}
