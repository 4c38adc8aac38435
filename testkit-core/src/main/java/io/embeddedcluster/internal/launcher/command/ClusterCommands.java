package io.embeddedcluster.internal.launcher.command;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.internal.command.CommandTable;
import io.embeddedcluster.internal.command.FaultCommands;
import io.embeddedcluster.internal.command.HistoryCommands;
import io.embeddedcluster.internal.command.NetworkFaultCommands;
import io.embeddedcluster.internal.command.NodeCommands;
import io.embeddedcluster.internal.handle.KafkaHandle;

/** The commands of the stand-alone program for a cluster of brokers and quorum nodes. */
public final class ClusterCommands {

    private ClusterCommands() {}

    /** {@return all commands for a cluster} */
    public static CommandTable of(Cluster cluster) {
        KafkaHandle handle = new KafkaHandle(cluster);
        CommandTable commands = new CommandTable("command");
        new NodeCommands(handle).addTo(commands);
        new ViewCommands(cluster).addTo(commands);
        new HistoryCommands(handle).addTo(commands);
        new WaitCommands(cluster).addTo(commands);
        new ProduceCommand(cluster).addTo(commands);
        new SessionCommands(cluster).addTo(commands);
        new AclCommands(cluster).addTo(commands);
        new TokenCommands(cluster).addTo(commands);
        new NetworkFaultCommands(handle).addTo(commands);
        new ClusterRequests(cluster).addTo(commands);
        new FaultCommands(handle).addTo(commands);
        new StormCommand(cluster).addTo(commands);
        new PlantCommand(cluster).addTo(commands);
        return commands;
    }
}
