package io.embeddedcluster.internal.launcher.command;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.internal.command.CommandTable;

/** The commands of the stand-alone program for a cluster of brokers and quorum nodes. */
public final class ClusterCommands {

    private ClusterCommands() {}

    /** {@return the commands that only this system has} */
    public static CommandTable of(Cluster cluster) {
        CommandTable commands = new CommandTable("command");
        new ViewCommands(cluster).addTo(commands);
        new WaitCommands(cluster).addTo(commands);
        new ProduceCommand(cluster).addTo(commands);
        new SessionCommands(cluster).addTo(commands);
        new AclCommands(cluster).addTo(commands);
        new TokenCommands(cluster).addTo(commands);
        new ClusterRequests(cluster).addTo(commands);
        new PlantCommand(cluster).addTo(commands);
        return commands;
    }
}
