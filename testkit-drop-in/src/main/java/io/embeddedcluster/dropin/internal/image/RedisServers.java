package io.embeddedcluster.dropin.internal.image;

import io.embeddedcluster.dropin.internal.command.Invocation;
import io.embeddedcluster.dropin.internal.command.Output;
import io.embeddedcluster.dropin.internal.command.Program;
import io.embeddedcluster.dropin.internal.command.RedisCli;
import io.embeddedcluster.dropin.internal.served.RefusedPartException;
import io.embeddedcluster.dropin.internal.served.Served;
import io.embeddedcluster.dropin.internal.served.Settings;
import io.embeddedcluster.internal.bridge.AddedDurability;
import io.embeddedcluster.internal.bridge.Bridge;
import io.embeddedcluster.internal.config.WrongInputException;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.redis.RedisClusterBuilder;
import io.embeddedcluster.redis.internal.command.RedisRelease;
import io.embeddedcluster.world.RunningCluster;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The servers instead of a container of Redis or Valkey.
 *
 * @param port of the first server; further servers have the next ports
 * @param release as for {@link RedisClusterBuilder#redisVersion}
 * @param hasAllSlots whether the servers form a cluster that works from its start
 */
record RedisServers(RedisCluster redis, int port, String release, boolean hasAllSlots) implements Servers {

    private static final AddedDurability FILE = new AddedDurability(
            "The Redis of the container has no append-only file. The testkit has added one, so that a restart keeps the input of the test."
                    + " The fault lose-data restarts a single server without its data instead.",
            Set.of("lose-data"));
    private static final int SLOT_COUNT = 16_384;

    static Servers start(Recipe recipe) {
        String release = release(recipe.image());
        recipe.dropVariables("ALLOW_EMPTY_PASSWORD");
        List<RedisDirectives.Directive> directives = RedisConfigs.given(recipe);
        Map<String, String> configs = RedisConfigs.of(recipe, directives);
        // Reference drop-in#redis: an older release in the tag, such as `redis:6.2` | The commands, options and configs
        // of later releases get an error, also in scripts. Replies lack the fields that later releases have added
        // Reference drop-in#redis: replies that do not depend on the tag | `CLIENT LIST`, `COMMAND` and `ACL GETUSER`
        // always answer in the format of Redis 7.4. So does `INFO`, apart from the release that it reports
        // Reference drop-in#redis: a command that is newer than Redis 7.4 | It gets an error which says that the
        // testkit lacks the command, even with a newer tag of Redis or Valkey
        RedisRelease known = new RedisRelease(release);
        for (RedisDirectives.Directive directive : directives) {
            if (known.lacksConfig(directive.name())) {
                throw new WrongInputException(directive.name() + " (expected: a config of Redis " + release + ")");
            }
        }
        boolean isCluster = isCluster(Objects.requireNonNullElse(configs.remove("cluster-enabled"), "no"));
        List<String> slots = isCluster ? RedisNodesFile.takeSlots(recipe, directives) : List.of();
        recipe.requireAllTaken();
        int port = WrongInputException.number("port", Objects.requireNonNullElse(configs.remove("port"), "6379"));
        RedisClusterBuilder builder = RedisCluster.builder()
                .redisVersion(release)
                .masters(1)
                .replicasPerMaster(0)
                .seed(Settings.seed());
        if (isCluster) {
            recipe.preferDocker("a Redis Cluster");
        } else {
            builder.singleServer();
        }
        // Reference drop-in#redis: persistence in an ordinary test | As in the real image, the server saves only
        // snapshots, so a kill loses the writes since the last snapshot. But for Bitnami's images, the server also
        // writes an append-only file
        // Reference drop-in#redis: persistence in an [exploration](../explore.md) | If your container sets no
        // persistence, the exploration turns on the append-only file, so that a restart does not wipe the input of your
        // test. The summary of the exploration mentions this change. The exploration tries the loss of all data as a
        // separate fault, [`lose-data`](redis.md#faults-by-name)
        boolean lacksFile = !recipe.image().is("bitnami.*")
                && !configs.containsKey(RedisConfigs.APPEND_ONLY)
                && !Settings.ignores(RedisConfigs.APPEND_ONLY);
        boolean isExplored = configs.getOrDefault("save", "").isEmpty()
                && (Settings.isSwitchOn() || Bridge.undeclaredRun().isPresent());
        builder.config(RedisConfigs.APPEND_ONLY, lacksFile && !isExplored ? "no" : "yes");
        if ((isExplored || Settings.ignores(RedisConfigs.APPEND_ONLY))
                && !configs.containsKey(RedisConfigs.APPEND_ONLY)) {
            // With a sync in each second, even a kill can lose a write that comes during the sync.
            builder.config("appendfsync", "always");
        }
        configs.forEach((name, value) -> RefusedPartException.attempt(name, () -> builder.config(name, value)));
        RedisServers servers = new RedisServers(builder.start(), port, release, areAll(slots));
        if (lacksFile && isExplored) {
            Served.needSetting(servers.redis, servers::settingForFile);
            Bridge.lasting().noteDurability(servers.redis, FILE);
        }
        if (isCluster && !servers.hasAllSlots) {
            servers.keepOnly(slots);
        }
        return servers;
    }

    // Reference drop-in#releases: Redis, Valkey | Redis 5.0 to 8.8, Valkey 7.2 to 9.1 | The server reports your release
    // in `INFO` and `HELLO`, and [lacks what later releases have added](#redis)
    private static String release(ImageName image) {
        return image.is(Images.VALKEY)
                ? RedisRelease.VALKEY + new Releases("Valkey", RedisRelease.OF_VALKEY).of(image)
                : new Releases("Redis", RedisRelease.OF_REDIS).of(image);
    }

    private static boolean isCluster(String value) {
        if (!value.matches("(?i)yes|no")) {
            throw new WrongInputException("cluster-enabled " + value + ": argument must be 'yes' or 'no'");
        }
        return value.equalsIgnoreCase("yes");
    }

    private static boolean areAll(List<String> slots) {
        return slots.size() == SLOT_COUNT
                && IntStream.range(0, SLOT_COUNT)
                        .allMatch(slot -> slots.get(slot).equals(Integer.toString(slot)));
    }

    /** A new node of a cluster has only the slots of its file, until the test adds further slots. */
    private void keepOnly(List<String> slots) {
        Output unusedOk = clusterCommand("flushslots", List.of());
        if (!slots.isEmpty()) {
            Output added = clusterCommand("addslots", slots);
            if (added.exitCode() != 0) {
                close();
                throw new WrongInputException(
                        "the slots in the cluster-config-file: " + added.err().strip());
            }
        }
    }

    private Output clusterCommand(String name, List<String> arguments) {
        List<String> command = new ArrayList<>(List.of("redis-cli", "-e", "-p", Integer.toString(port)));
        redis.password().ifPresent(password -> command.addAll(List.of("-a", password)));
        command.addAll(List.of("cluster", name));
        command.addAll(arguments);
        return execute(command, new Invocation.Inside(Map.of(), Map.of(), List.of(), addresses()));
    }

    // Reference drop-in#images: `grokzen/redis-cluster` | its Redis Cluster | The variables `INITIAL_PORT`, `MASTERS`
    // and `SLAVES_PER_MASTER` apply. The nodes announce random ports to their clients
    /** Starts the whole cluster that the image of Grokzen has in one container. */
    static Servers startCluster(Recipe recipe) {
        String release = release(recipe.image());
        recipe.requireCommand("redis-cluster");
        recipe.dropVariables("IP|BIND_ADDRESS");
        recipe.tolerateVariables("(SENTINEL|STANDALONE)=false");
        int port = WrongInputException.number(
                "INITIAL_PORT", recipe.takeVariable("INITIAL_PORT").orElse("7000"));
        RedisClusterBuilder builder =
                RedisCluster.builder().redisVersion(release).seed(Settings.seed());
        recipe.takeVariable("MASTERS")
                .map(text -> WrongInputException.number("MASTERS", text))
                .ifPresent(builder::masters);
        recipe.takeVariable("SLAVES_PER_MASTER")
                .map(text -> WrongInputException.number("SLAVES_PER_MASTER", text))
                .ifPresent(builder::replicasPerMaster);
        recipe.requireAllTaken();
        return new RedisServers(builder.start(), port, release, true);
    }

    // Reference drop-in#redis: the address that a node with `--cluster-enabled yes` announces | By default, the node
    // announces 127.0.0.1 with a random port that clients can reach. You can set `cluster-announce-port`,
    // `cluster-announce-bus-port` and `cluster-announce-ip`, also with `CONFIG SET`. The IP address must be `127.0.0.1`
    // or `localhost`
    @Override
    public boolean namesOwnPorts() {
        return redis.isCluster();
    }

    @Override
    public Map<String, Program> programs() {
        return Map.of("redis-cli", new RedisCli(), "valkey-cli", new RedisCli());
    }

    @Override
    public String description() {
        String name = release.startsWith(RedisRelease.VALKEY)
                ? release.replace(RedisRelease.VALKEY, "Valkey ")
                : "Redis " + release;
        return (redis.isCluster() ? "a cluster of " : "")
                + name
                + (new RedisRelease(release).hasNewerCommands()
                        ? ", without the commands that are newer than Redis " + RedisRelease.DEFAULT
                        : "");
    }

    @Override
    public Optional<RunningCluster> cluster() {
        return Optional.of(redis);
    }

    @Override
    public Map<Integer, String> addresses() {
        return IntStream.range(0, redis.servers().size())
                .boxed()
                .collect(Collectors.toMap(
                        index -> port + index,
                        index -> redis.servers().get(index).address()));
    }

    @Override
    public List<String> log() {
        List<String> lines = new ArrayList<>();
        for (int each : addresses().keySet()) {
            lines.addAll(List.of(
                    "1:M * Running mode=" + (redis.isCluster() ? "cluster" : "standalone") + ", port=" + each + ".",
                    "1:M * Server initialized",
                    "1:M * " + readyLine()));
        }
        if (redis.servers().size() > 1) {
            lines.add("[OK] All 16384 slots covered.");
        }
        if (hasAllSlots) {
            lines.addAll(Collections.nCopies(redis.servers().size(), "1:M * Cluster state changed: ok"));
        }
        return lines;
    }

    /** The words differ between the releases. */
    private String readyLine() {
        return "Ready to accept connections" + (release.matches("[56]\\..|7\\.0") ? "" : " tcp");
    }

    /** The file of the testkit matters only to a server that has started again. */
    private Optional<String> settingForFile() {
        boolean hasRestarted = redis.journal().entries().stream()
                .anyMatch(entry -> entry.kind().equals("start") && entry.isByTest());
        return Optional.of(Settings.ignoring(List.of(RedisConfigs.APPEND_ONLY))).filter(_ -> hasRestarted);
    }
}
