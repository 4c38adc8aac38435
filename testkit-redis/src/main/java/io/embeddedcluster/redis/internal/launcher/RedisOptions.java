package io.embeddedcluster.redis.internal.launcher;

import io.embeddedcluster.internal.command.LaunchedSystem;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.redis.RedisClusterBuilder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The options that describe Redis servers. */
@Command(name = "redis", description = "Redis servers.")
public final class RedisOptions implements LaunchedSystem {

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

    @Option(
            names = "--engine",
            paramLabel = "<name>",
            description = "Decides which servers run: embedded by default, or redis for real servers.")
    private @Nullable String engine;

    @Override
    public Launched start(long seed, boolean hasHistory) {
        RedisCluster redis = builder().seed(seed).history(hasHistory).start();
        return new Launched(redis, List.of("redis.nodes=" + redis.addresses()), RedisCommands.of(redis));
    }

    private RedisClusterBuilder builder() {
        RedisClusterBuilder builder = RedisCluster.builder();
        if (engine != null) {
            builder.engine(engine);
        }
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
