package io.embeddedcluster.internal.launcher;

import io.embeddedcluster.internal.command.ProgramOptions;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Starts a cluster, and then executes one command for each line of standard input. */
@Command(name = "start", description = "Starts a cluster. " + ProgramOptions.PROTOCOL)
final class StartCommand implements Callable<Integer> {

    @Mixin
    private KafkaOptions system = new KafkaOptions();

    @Mixin
    private ProgramOptions options = new ProgramOptions();

    @Override
    public Integer call() throws IOException, InterruptedException {
        return options.run(List.of(system));
    }
}
