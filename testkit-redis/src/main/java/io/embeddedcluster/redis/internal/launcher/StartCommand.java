package io.embeddedcluster.redis.internal.launcher;

import io.embeddedcluster.internal.command.ProgramOptions;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Starts Redis servers, and then executes one command for each line of standard input. */
@Command(name = "start", description = "Starts Redis servers. " + ProgramOptions.PROTOCOL)
final class StartCommand implements Callable<Integer> {

    @Mixin
    private RedisOptions system = new RedisOptions();

    @Mixin
    private ProgramOptions options = new ProgramOptions();

    @Override
    public Integer call() throws IOException, InterruptedException {
        return options.run(List.of(system));
    }
}
