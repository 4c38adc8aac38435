package io.embeddedcluster.redis.internal.launcher;

import io.embeddedcluster.internal.command.ClusterProgram;
import io.embeddedcluster.internal.command.ProgramOptions;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.redis.RedisClusterBuilder;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Starts Redis servers, prints their addresses, and then executes one command for each line of standard input. */
@Command(
        name = "start",
        description = {
            "Starts Redis servers, and prints their addresses as redis.nodes=host:port,... and then \"ready\". After that, it reads"
                    + " one command per line from standard input, and answers each with one line that begins with \"ok\" or"
                    + " \"error\". \"help\" lists all commands. The end of the input or SIGTERM closes the servers."
        })
final class StartCommand implements Callable<Integer> {

    @Option(names = "--masters", paramLabel = "<n>", description = "Number of masters, 3 by default.")
    private @Nullable Integer masters;

    @Option(names = "--replicas", paramLabel = "<n>", description = "Replicas of each master, 1 by default.")
    private @Nullable Integer replicas;

    @Option(
            names = "--single",
            description = "Start one server without Redis Cluster. Only --replicas gives it replicas.")
    private boolean isSingle;

    @Option(
            names = "--config",
            paramLabel = "<key=value>",
            description = "A config of all servers, named as in redis.conf; repeatable.")
    private Map<String, String> config = new LinkedHashMap<>();

    @Option(names = "--history", description = "Record what the clients do, for the command report.")
    private boolean history;

    @Mixin
    private ProgramOptions options = new ProgramOptions();

    @Override
    public Integer call() throws IOException, InterruptedException {
        ClusterProgram program = options.program();
        try (RedisCluster redis = builder().start()) {
            List<String> lines = List.of("redis.nodes=" + redis.addresses(), "seed=" + redis.seed());
            return options.obey(program, redis, lines, RedisCommands.of(redis));
        }
    }

    private RedisClusterBuilder builder() {
        RedisClusterBuilder builder =
                RedisCluster.builder().seed(options.seed()).history(history);
        if (isSingle) {
            builder.singleServer();
        }
        if (masters != null) {
            builder.masters(masters);
        }
        if (replicas != null) {
            builder.replicasPerMaster(replicas);
        }
        config.forEach(builder::config);
        return builder;
    }
}
