package io.embeddedcluster.dropin.internal.image;

import io.embeddedcluster.dropin.internal.served.Settings;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.redis.RedisClusterBuilder;
import io.embeddedcluster.world.RunningCluster;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** One server instead of a container of Redis or Valkey. */
record RedisServers(RedisCluster redis, int port) implements Servers {
    /** These configs place a server in its machine. */
    private static final Set<String> OF_PLACE =
            Set.of("bind", "protected-mode", "dir", "logfile", "pidfile", "daemonize", "dbfilename", "appendfilename");

    static Servers start(Recipe recipe) {
        recipe.dropVariables("ALLOW_EMPTY_PASSWORD");
        Map<String, String> configs = configs(recipe);
        if (recipe.image().is("bitnami.*")) {
            recipe.takeVariable("REDIS_PASSWORD")
                    .or(() -> recipe.takeVariable("VALKEY_PASSWORD"))
                    .ifPresent(password -> configs.put("requirepass", password));
        }
        recipe.requireAllTaken();
        int port = Integer.parseInt(Objects.requireNonNullElse(configs.remove("port"), "6379"));
        configs.keySet().removeAll(OF_PLACE);
        configs.remove("cluster-enabled", "no");
        RedisClusterBuilder builder = RedisCluster.builder().singleServer().seed(Settings.seed());
        configs.forEach(builder::config);
        return new RedisServers(builder.start(), port);
    }

    /** The command is the program, then perhaps a config file, and then configs such as {@code --maxmemory 1mb}. The image adds a missing program. */
    private static Map<String, String> configs(Recipe recipe) {
        recipe.requireCommand("(\\S*(redis|valkey)-server|--\\S+|\\S+\\.conf)( .*)?");
        String arguments = String.join(" ", recipe.command()).replaceFirst("^\\S*-server", "");
        List<String> parts = List.of((" " + arguments).split("\\s--", -1));
        Stream<String> ofFile = parts.get(0).isBlank()
                ? Stream.empty()
                : recipe.takeFile(parts.get(0).strip(), text -> text.replaceAll("(?md)^[ \\t]*#.*", ""))
                        .lines();
        Map<String, String> configs = new LinkedHashMap<>();
        Stream.concat(ofFile, parts.stream().skip(1))
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .forEach(line -> {
                    String[] words = (line + " ").split("\\s+", 2);
                    String name = words[0].toLowerCase(Locale.ROOT);
                    String value = words[1].strip().replaceFirst("^([\"'])(.*)\\1$", "$2");
                    configs.merge(
                            name,
                            value,
                            (earlier, later) -> name.matches("save|rename-command") && !later.isEmpty()
                                    ? (earlier + " " + later).strip()
                                    : later);
                });
        return configs;
    }

    @Override
    public String description() {
        return "Redis 7.4";
    }

    @Override
    public Optional<RunningCluster> cluster() {
        return Optional.of(redis);
    }

    @Override
    public Map<Integer, String> addresses() {
        return Map.of(port, redis.addresses());
    }

    @Override
    public List<String> log() {
        return List.of("Server initialized", "Ready to accept connections tcp");
    }
}
