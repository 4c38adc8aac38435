package io.embeddedcluster.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.support.GeneratedFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.util.SafeEncoder;

/**
 * Checks that {@code docs/reference/redis-commands.md} matches the answers of a server. To write the page again, run this test with
 * {@code -Dreference.rewrite}.
 */
class RedisReferenceTest {

    private static final Path PAGE = Path.of("../docs/reference/redis-commands.md");
    private static final Path NAMES =
            Path.of("src/main/resources/io/embeddedcluster/redis/internal/command/commands.properties");
    private static final String BEGINNING = "# Redis: commands and configs\n";

    @Test
    void thePageMatchesTheServer() throws IOException {
        GeneratedFiles.assertMatches(PAGE, BEGINNING + part());
    }

    @Test
    void theNamesForFaultsMatchTheServer() throws IOException {
        Map<String, String> kinds = new TreeMap<>();
        try (RedisCluster redis = RedisCluster.builder().singleServer().start();
                Jedis client = new Jedis(HostAndPort.from(redis.node(1).address()))) {
            for (String name : client.commandList()) {
                List<?> facts = (List<?>) ((List<?>) client.sendCommand(Protocol.Command.COMMAND, "INFO", name)).get(0);
                List<String> flags = ((List<?>) facts.get(2))
                        .stream().map(flag -> SafeEncoder.encode((byte[]) flag)).toList();
                boolean hasKeys = !facts.get(3).equals(0L) || flags.contains("movablekeys");
                kinds.merge(
                        name.split("\\|", 2)[0].toUpperCase(Locale.ROOT),
                        !hasKeys ? "none" : flags.contains("readonly") ? "reads" : "keys",
                        (one, other) -> one.equals("keys") || other.equals("none") ? one : other);
            }
        }
        String expected = kinds.entrySet().stream().map(entry -> entry + "\n").collect(Collectors.joining());

        GeneratedFiles.assertMatches(NAMES, expected);
    }

    private static String part() throws IOException {
        try (RedisCluster redis = RedisCluster.builder().singleServer().start();
                Jedis client = new Jedis(HostAndPort.from(redis.node(1).address()))) {
            return """

                    The testkit's Redis servers answer as Redis 7.2 does.
                    A command that is not listed below gets the error for an unknown command.

                    The servers support these commands: %s

                    ## Configs of Redis servers

                    Set these configs with `@EmbeddedRedis(config = …)`, with `RedisCluster.builder().config(…)`, or with `CONFIG SET`.
                    The testkit refuses any config that is not in the table, except [`rename-command`](redis.md#renamed-commands), which you can set when a server starts.

                    | Config | Default | Purpose |
                    | --- | --- | --- |
                    %s
                    """.formatted(commands(client), configs(client));
        }
    }

    private static String commands(Jedis client) {
        return client.commandList().stream()
                .map(name -> name.toUpperCase(Locale.ROOT).replace('|', ' '))
                .collect(Collectors.toCollection(TreeSet::new))
                .stream()
                .map(name -> "`" + name + "`")
                .collect(Collectors.joining(", "));
    }

    private static String configs(Jedis client) throws IOException {
        Properties purposes = new Properties();
        try (InputStream file = RedisReferenceTest.class.getResourceAsStream("/configs.properties")) {
            purposes.load(file);
        }
        Map<String, String> defaults = new TreeMap<>(client.configGet("*"));
        assertThat(purposes.stringPropertyNames()).containsExactlyInAnyOrderElementsOf(defaults.keySet());
        return defaults.entrySet().stream()
                .map(config -> "| `" + config.getKey() + "` | "
                        + (config.getValue().isEmpty() ? "" : "`" + config.getValue() + "`") + " | "
                        + purposes.getProperty(config.getKey()) + " |")
                .collect(Collectors.joining("\n"));
    }
}
