package io.embeddedcluster.internal.launcher.command;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.internal.command.CommandTable;
import io.embeddedcluster.internal.command.Quantities;

/** The command that waits for a condition, for at most 30 seconds. */
final class WaitCommands {

    private final CommandTable conditions = new CommandTable("condition");

    WaitCommands(Cluster cluster) {
        // Reference programs#waiting-for-kafka-and-zookeeper: `await in-sync <topic>` | all replicas of the topic are
        // in sync
        conditions.order(
                "in-sync <topic>",
                1,
                words -> cluster.await().topic(words.get(0)).isFullyInSync());
        // Reference programs#waiting-for-kafka-and-zookeeper: `await leaders <topic>` | each partition of the topic has
        // a leader
        conditions.order(
                "leaders <topic>",
                1,
                words -> cluster.await().topic(words.get(0)).hasLeaders());
        // Reference programs#waiting-for-kafka-and-zookeeper: `await stable <group>` | the group has members, and each
        // member has its assignment
        conditions.order(
                "stable <group>",
                1,
                words -> cluster.await().group(words.get(0)).isStable());
        // Reference programs#waiting-for-kafka-and-zookeeper: `await members <group> <count>` | the group has this many
        // members
        conditions.order(
                "members <group> <count>",
                2,
                words -> cluster.await().group(words.get(0)).hasMembers(Quantities.count("count", words.get(1), 1)));
        // Reference programs#waiting-for-kafka-and-zookeeper: `await no-lag <group>` | the group has committed all
        // records
        conditions.order(
                "no-lag <group>",
                1,
                words -> cluster.await().group(words.get(0)).hasNoLag());
        // Reference programs#waiting-for-kafka-and-zookeeper: `await completed <transactional-id>` | the last
        // transaction with this id has ended in all its partitions
        conditions.order(
                "completed <transactional-id>",
                1,
                words -> cluster.await().transaction(words.get(0)).isCompleted());
        // Reference programs#waiting-for-kafka-and-zookeeper: `await quorum-leader` | the ZooKeeper servers have a
        // leader
        conditions.order("quorum-leader", 0, words -> cluster.await().quorumLeader());
        // Reference programs#waiting-for-kafka-and-zookeeper: `await share-members <group> <count>` | the share group
        // has this many members
        conditions.order(
                "share-members <group> <count>",
                2,
                words -> cluster.await()
                        .shareGroup(words.get(0))
                        .hasMembers(Quantities.count("count", words.get(1), 1)));
        // Reference programs#waiting-for-kafka-and-zookeeper: `await share-start-offsets <group>` | each partition of
        // the share group has a start offset
        conditions.order(
                "share-start-offsets <group>",
                1,
                words -> cluster.await().shareGroup(words.get(0)).hasStartOffsets());
        // Reference programs#waiting-for-kafka-and-zookeeper: `await share-no-lag <group>` | the share group has
        // finished all records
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
