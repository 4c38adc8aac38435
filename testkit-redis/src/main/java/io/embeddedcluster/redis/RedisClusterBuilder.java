package io.embeddedcluster.redis;

import io.embeddedcluster.internal.config.SimilarNames;
import io.embeddedcluster.internal.history.HistorySetting;
import io.embeddedcluster.internal.host.live.Preloader;
import io.embeddedcluster.redis.internal.command.Settings;
import io.embeddedcluster.redis.internal.command.script.NativeLua;
import io.embeddedcluster.redis.internal.engine.RedisEngine;
import io.embeddedcluster.redis.internal.engine.ServersEngine;
import io.embeddedcluster.redis.internal.hazard.Layout;
import io.embeddedcluster.redis.internal.real.RealRedisEngine;
import io.embeddedcluster.redis.internal.real.RedisProgram;
import io.embeddedcluster.redis.internal.real.ServerPlan;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The settings of Redis servers, which {@link #start()} starts. {@link RedisCluster#builder()} makes a builder.
 *
 * <p>Threading: one thread.
 */
public final class RedisClusterBuilder {

    /** The largest number of masters. */
    public static final int MAX_MASTERS = 16;

    /** The largest number of replicas of one master. */
    public static final int MAX_REPLICAS = 5;

    private static final AtomicBoolean IS_FIRST = new AtomicBoolean(true);

    /** The configs that follow from the number of servers. */
    private static final Set<String> OWN_CONFIGS = Set.of("cluster-enabled", "replicaof");

    private final Map<String, String> config = new TreeMap<>(Map.of("cluster-node-timeout", "1000"));
    private boolean isCluster = true;
    private OptionalInt masters = OptionalInt.empty();
    private OptionalInt replicasPerMaster = OptionalInt.empty();
    private boolean hasHistory;
    private long seed;
    private Optional<String> engine = Optional.empty();
    private Map<String, String> defaultSettings = Map.of();

    RedisClusterBuilder() {}

    /**
     * Sets the number of masters, which share the slots of the cluster.
     *
     * @param count 1 to {@value #MAX_MASTERS}; 3 by default. A cluster needs at least 3 masters to replace one that has died. Without a
     *     cluster there is 1 master
     */
    public RedisClusterBuilder masters(int count) {
        masters = OptionalInt.of(inRange("masters", count, 1, isCluster ? MAX_MASTERS : 1));
        return this;
    }

    /**
     * Sets how many replicas copy each master.
     *
     * @param count 0 to {@value #MAX_REPLICAS}; 1 by default, and 0 without a cluster
     */
    public RedisClusterBuilder replicasPerMaster(int count) {
        replicasPerMaster = OptionalInt.of(inRange("replicasPerMaster", count, 0, MAX_REPLICAS));
        return this;
    }

    /**
     * Starts one server without Redis Cluster: it has all keys, and no other server replaces it. {@link #replicasPerMaster} gives it
     * replicas.
     *
     * @throws IllegalArgumentException if several masters were asked for
     */
    public RedisClusterBuilder singleServer() {
        isCluster = false;
        return masters(masters.orElse(1));
    }

    /** Sets when the servers sync their append-only files; {@link AppendFsync#EVERYSEC} by default. */
    public RedisClusterBuilder appendFsync(AppendFsync when) {
        return config("appendfsync", when.name().toLowerCase(Locale.ROOT));
    }

    /**
     * Sets a config of all servers, with its name in {@code redis.conf}. By default, {@code appendonly} is {@code yes}, and {@code
     * cluster-node-timeout} is 1,000 milliseconds, so that a test need not wait long until a replica replaces its master.
     *
     * @throws IllegalArgumentException if there is no such config, or if it does not take the value
     */
    public RedisClusterBuilder config(String name, String value) {
        if (OWN_CONFIGS.contains(name)) {
            throw new IllegalArgumentException(
                    "config: " + name + " (expected: the numbers of masters and replicas instead)");
        }
        if (!Settings.names().contains(name)) {
            throw new IllegalArgumentException(
                    "config: " + name + " (expected: a config that the testkit serves, such as "
                            + SimilarNames.of(name, Settings.names()) + ")");
        }
        new Settings(Map.of(name, value)); // refuses a wrong value
        config.put(name, value);
        return this;
    }

    /**
     * Decides whether the servers record the {@linkplain RedisCluster#history() history} of their clients from the start.
     *
     * @param isRecorded false by default; then the system property {@code embeddedcluster.history=true} still switches it on
     */
    public RedisClusterBuilder history(boolean isRecorded) {
        hasHistory = isRecorded;
        return this;
    }

    /** Sets the seed of all random choices. By default, each start has another one. */
    public RedisClusterBuilder seed(long seed) {
        this.seed = seed;
        return this;
    }

    /**
     * Selects which servers run. By default, the setting {@code embeddedredis.engine} decides.
     *
     * @param name {@code embedded} for the servers of the testkit, or {@code redis} for processes of {@code redis-server} or {@code valkey-server}
     * @throws IllegalArgumentException if there is no such engine
     */
    public RedisClusterBuilder engine(String name) {
        engine = Optional.of(RedisProgram.requireEngine("engine", name));
        return this;
    }

    /** Sets the settings of a run, such as {@code embeddedredis.engine}. System properties and environment variables supply the other settings. */
    public RedisClusterBuilder defaultSettings(Map<String, String> settings) {
        defaultSettings = Map.copyOf(settings);
        return this;
    }

    /**
     * Starts the servers, and returns when they serve clients.
     *
     * @throws IllegalArgumentException if the engine cannot record the history that was asked for
     * @throws IllegalStateException if the machine lacks the program of the engine {@code redis}
     */
    public RedisCluster start() {
        boolean isRecorded = HistorySetting.isOn(Map.of()) || hasHistory;
        if (engine.orElseGet(() -> RedisProgram.defaultEngine(defaultSettings)).equals(RedisProgram.REAL)) {
            return startRealServers(isRecorded);
        }
        RedisCluster redis = IS_FIRST.getAndSet(false)
                ? Preloader.during(
                        this::startServers, RedisClusterBuilder.class.getClassLoader(), List.of(() -> NativeLua.load()))
                : startServers();
        if (isRecorded) {
            redis.history().start();
        }
        return redis;
    }

    private RedisCluster startServers() {
        return handle(
                isCluster
                        ? RedisEngine.cluster(seed, masterCount(), serverCount(), withDefaults())
                        : new RedisEngine(seed, serverCount() - 1, withDefaults()));
    }

    private RedisCluster startRealServers(boolean isRecorded) {
        if (isRecorded || config.containsKey("aof-sync-on-wait")) {
            throw new IllegalArgumentException((isRecorded ? "history: true" : "config: aof-sync-on-wait")
                    + " with the engine redis (expected: the engine embedded, which alone has it)");
        }
        Map<String, String> all = new TreeMap<>(config);
        all.putIfAbsent("appendonly", "yes");
        return handle(RealRedisEngine.start(
                RedisProgram.find(defaultSettings),
                new ServerPlan(isCluster, masterCount(), serverCount(), all, seed)));
    }

    private int masterCount() {
        return masters.orElse(3);
    }

    private int serverCount() {
        return masterCount() * (1 + replicasPerMaster.orElse(isCluster ? 1 : 0));
    }

    private RedisCluster handle(ServersEngine servers) {
        return new RedisCluster(
                servers,
                new Layout(
                        masterCount(),
                        serverCount() > masterCount(),
                        Optional.ofNullable(config.get("requirepass")).filter(password -> !password.isEmpty())));
    }

    /** Clients such as Redisson wait for an append-only file if they see one. They must not wait long for a file that the test has not asked for. */
    private Map<String, String> withDefaults() {
        Map<String, String> all = new TreeMap<>(config);
        if (!config.containsKey("appendonly") && !config.containsKey("appendfsync")) {
            all.putIfAbsent("aof-sync-on-wait", "yes");
        }
        all.putIfAbsent("appendonly", "yes");
        return all;
    }

    private static int inRange(String name, int value, int least, int most) {
        if (value < least || value > most) {
            throw new IllegalArgumentException(name + ": " + value + " (expected: " + least + " to " + most + ")");
        }
        return value;
    }
}
