package io.embeddedcluster.internal.launcher.command;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.fault.BrokerBug;
import io.embeddedcluster.fault.kafka.Faults;
import io.embeddedcluster.internal.command.CommandTable;

/** The command that plants a bug in the brokers, until the program ends. */
final class PlantCommand {

    private final Faults faults;

    PlantCommand(Cluster cluster) {
        this.faults = cluster.faults();
    }

    void addTo(CommandTable commands) {
        // Reference programs#kafka: `plant <bug>` | plants [a bug in the
        // brokers](../../testkit-runtime/src/main/java/io/embeddedcluster/fault/BrokerBug.java), such as
        // `skips-records`, to prove that your test can fail. The command `heal` does not remove it
        commands.ask(
                "plant <bug>",
                1,
                words -> faults.plant(EnumNames.of(BrokerBug.class, "bug", words.get(0)))
                        .description());
    }
}
