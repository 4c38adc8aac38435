package io.embeddedcluster.redis.internal.launcher;

import io.embeddedcluster.internal.command.ExploreOptions;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Explores a test in any language. */
@Command(name = "explore", description = ExploreOptions.DESCRIPTION)
final class ExploreCommand implements Callable<Integer> {

    @Mixin
    private RedisOptions system = new RedisOptions();

    @Mixin
    private ExploreOptions options = new ExploreOptions();

    @Override
    public Integer call() throws IOException, InterruptedException {
        return options.run(List.of(system));
    }
}
