package io.embeddedcluster.internal.launcher.command;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.internal.command.CommandTable;
import io.embeddedcluster.internal.command.Quantities;

/** The command that waits for a condition, for at most 30 seconds. */
final class WaitCommands {

    private final CommandTable conditions = new CommandTable("condition");

    WaitCommands(Cluster cluster) {
        conditions.order(
                "in-sync <topic>",
                1,
                words -> cluster.await().topic(words.get(0)).isFullyInSync());
        conditions.order(
                "leaders <topic>",
                1,
                words -> cluster.await().topic(words.get(0)).hasLeaders());
        conditions.order(
                "stable <group>",
                1,
                words -> cluster.await().group(words.get(0)).isStable());
        conditions.order(
                "members <group> <count>",
                2,
                words -> cluster.await().group(words.get(0)).hasMembers(Quantities.count("count", words.get(1), 1)));
        conditions.order(
                "no-lag <group>",
                1,
                words -> cluster.await().group(words.get(0)).hasNoLag());
        conditions.order(
                "completed <transactional-id>",
                1,
                words -> cluster.await().transaction(words.get(0)).isCompleted());
        conditions.order("quorum-leader", 0, words -> cluster.await().quorumLeader());
        conditions.order(
                "share-members <group> <count>",
                2,
                words -> cluster.await()
                        .shareGroup(words.get(0))
                        .hasMembers(Quantities.count("count", words.get(1), 1)));
        conditions.order(
                "share-start-offsets <group>",
                1,
                words -> cluster.await().shareGroup(words.get(0)).hasStartOffsets());
        conditions.order(
                "share-no-lag <group>",
                1,
                words -> cluster.await().shareGroup(words.get(0)).hasNoLag());
    }

    void addTo(CommandTable commands) {
        String usages = String.join(" | ", conditions.usages().toList());
        commands.askWithMore("await " + usages, 1, words -> conditions.run(String.join(" ", words)));
    }
}
