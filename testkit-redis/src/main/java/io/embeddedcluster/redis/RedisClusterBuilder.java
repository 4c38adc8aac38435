package io.embeddedcluster.redis;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.config.SettingNames;
import io.embeddedcluster.internal.config.SimilarNames;
import io.embeddedcluster.internal.engine.BuilderWithDefaults;
import io.embeddedcluster.internal.fault.RunningClusters;
import io.embeddedcluster.internal.history.HistorySetting;
import io.embeddedcluster.redis.internal.command.AnnouncedAddress;
import io.embeddedcluster.redis.internal.command.HostNames;
import io.embeddedcluster.redis.internal.command.RedisRelease;
import io.embeddedcluster.redis.internal.command.RenamedCommands;
import io.embeddedcluster.redis.internal.command.Settings;
import io.embeddedcluster.redis.internal.engine.Login;
import io.embeddedcluster.redis.internal.engine.PreloadedLibraries;
import io.embeddedcluster.redis.internal.engine.RedisEngine;
import io.embeddedcluster.redis.internal.engine.ServerPlan;
import io.embeddedcluster.redis.internal.real.RealRedisEngine;
import io.embeddedcluster.redis.internal.real.RedisProgram;
import io.embeddedcluster.redis.internal.sentinel.SentinelSpec;
import io.embeddedcluster.redis.internal.wire.CommandException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;

/**
 * The settings of Redis servers, which {@link #start()} starts. {@link RedisCluster#builder()} makes a builder.
 *
 * <p>Threading: one thread.
 */
public final class RedisClusterBuilder extends BuilderWithDefaults {

    /** The default of Redis. */
    private static final String SAVE_POINTS = "3600 1 300 100 60 10000";

    /** The number of masters in one cluster. With more, the builder throws an {@link IllegalArgumentException}. */
    @Limit("Redis")
    public static final int MAX_MASTERS = 16;

    /** The number of replicas of one master. With more, the builder throws an {@link IllegalArgumentException}. */
    @Limit("Redis")
    public static final int MAX_REPLICAS = 5;

    /** The number of sentinels. With more, the builder throws an {@link IllegalArgumentException}. */
    @Limit("Redis")
    public static final int MAX_SENTINELS = 9;

    /** The configs that follow from the number of servers. */
    private static final Set<String> OWN_CONFIGS = Set.of("cluster-enabled", "replicaof");

    // Reference redis#defaults-and-times: `cluster-node-timeout` | 15 s | 1 s
    private final Map<String, String> config = new TreeMap<>(Map.of("cluster-node-timeout", "1000"));
    private final Map<String, String> sentinelConfig = new TreeMap<>();
    private final List<Login> logins = new ArrayList<>();
    private int sentinelCount;
    private boolean hasTls;
    private boolean isCluster = true;
    private OptionalInt masters = OptionalInt.empty();
    private OptionalInt replicasPerMaster = OptionalInt.empty();
    private boolean hasHistory;
    private long seed;
    private Optional<String> engine = Optional.empty();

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
     * Starts one server without Redis Cluster: it has all keys, and only {@link #sentinels} replace it. {@link #replicasPerMaster} gives it
     * replicas.
     *
     * @throws IllegalArgumentException if several masters were asked for
     */
    public RedisClusterBuilder singleServer() {
        isCluster = false;
        return masters(masters.orElse(1));
    }

    /**
     * Sets the number of sentinels, which replace the master of a {@link #singleServer} by one of its replicas.
     *
     * @param count 0 to {@value #MAX_SENTINELS}; 0 by default
     */
    public RedisClusterBuilder sentinels(int count) {
        sentinelCount = inRange("sentinels", count, 0, MAX_SENTINELS);
        return this;
    }

    /**
     * Sets a config of all sentinels: {@code quorum}, {@code down-after-milliseconds}, {@code failover-timeout}, {@code parallel-syncs},
     * {@code requirepass}, {@code master-name}, {@code resolve-hostnames}, {@code announce-hostnames} or {@code rename-command}.
     *
     * <p>By default, the quorum is the majority of the sentinels, and the name of the master is {@code mymaster}.
     * {@code down-after-milliseconds} is 1 s instead of Redis's 30 s, and {@code failover-timeout} is 2 s instead of 180 s.
     *
     * <p>To make the sentinels report {@code localhost} instead of an IP address, turn on {@code resolve-hostnames} and
     * {@code announce-hostnames}, and give the servers the config {@code replica-announce-ip=localhost}. The sentinels then use this name
     * for all nodes.
     */
    public RedisClusterBuilder sentinelConfig(String name, String value) {
        sentinelConfig.put(name, withEarlierRenames(sentinelConfig, name, value));
        return this;
    }

    /** Decides whether the clients of servers and sentinels must use TLS; false by default. They must trust the {@link RedisCluster#trustedCertificate()}. */
    public RedisClusterBuilder tls(boolean isRequired) {
        hasTls = isRequired;
        return this;
    }

    /**
     * Adds a user to all servers. Then all clients must log in.
     *
     * <p>The user {@code default} is then off, unless you declare it or set {@code requirepass}. The replicas, the sentinels and the
     * testkit itself log in as the user {@code testkit}.
     *
     * @param acls rules of {@code ACL SETUSER}, such as {@code ~cart:* +@read +@write}. A user without rules may do everything
     * @throws IllegalArgumentException if a rule is wrong, or if the name is taken
     */
    public RedisClusterBuilder user(String name, String password, String... acls) {
        if (name.isEmpty()
                || name.equals(Login.OPERATOR.user())
                || logins.stream().anyMatch(other -> other.user().equals(name))) {
            throw new IllegalArgumentException("user: " + name + " (expected: a name that no other user has, and not "
                    + Login.OPERATOR.user() + ")");
        }
        Login login = new Login(
                name,
                password,
                acls.length == 0
                        ? Login.ALL_RIGHTS
                        : List.of(String.join(" ", acls).split("\\s+", -1)));
        try {
            login.toUser();
        } catch (CommandException wrong) {
            throw new IllegalArgumentException("user " + name + ": " + wrong.getMessage(), wrong);
        }
        logins.add(login);
        return this;
    }

    /**
     * Lets the servers look like another release than Redis 7.4. They name its version, refuse the commands and options of later releases, and leave
     * out their configs and their fields of replies.
     * No server has a command that is newer than Redis 7.4. {@link #start()} refuses this setting beside real servers, sentinels or users.
     *
     * <p>By default, the servers report the version 7.4.0. They have the new commands of Redis 7.4, and otherwise answer as Redis 7.2 does.
     *
     * @param version of Redis from 5.0 on, as in {@code 6.2}, or of Valkey, as in {@code valkey-8.1}
     * @throws IllegalArgumentException if the testkit does not know the release
     */
    public RedisClusterBuilder redisVersion(String version) {
        new Settings(Map.of(RedisRelease.SETTING, version)); // refuses a wrong value
        config.put(RedisRelease.SETTING, version);
        return this;
    }

    /** Gives the servers append-only files, and sets when they sync them. */
    public RedisClusterBuilder appendFsync(AppendFsync when) {
        return config("appendfsync", when.name().toLowerCase(Locale.ROOT));
    }

    /**
     * Sets a config of all servers, with its name in {@code redis.conf}. As in Redis, a server writes only snapshots unless {@code appendonly} is {@code yes}.
     * By default, {@code cluster-node-timeout} is 1,000 milliseconds, so that a test need not wait long until a replica replaces its master.
     * Several calls with {@code rename-command} add up.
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
        String whole = withEarlierRenames(config, name, value);
        new Settings(Map.of(name, whole)); // refuses a wrong value
        config.put(name, whole);
        return this;
    }

    private static String withEarlierRenames(Map<String, String> earlier, String name, String value) {
        return name.equals(RenamedCommands.SETTING) ? earlier.getOrDefault(name, "") + " " + value : value;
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

    /**
     * Starts the servers, and returns when they serve clients.
     *
     * @throws IllegalArgumentException if the engine cannot record the history that was asked for, or if the sentinels do not suit the servers
     * @throws IllegalStateException if the machine lacks the program of the engine {@code redis}
     */
    public RedisCluster start() {
        SettingNames.check();
        boolean isRecorded = HistorySetting.isOn(Map.of()) || hasHistory;
        boolean isReal = engine.orElseGet(() -> RedisProgram.defaultEngine(defaultSettings()))
                .equals(RedisProgram.REAL);
        if (isCluster && (isReal || serverCount() > 1)) {
            config.keySet().stream()
                    .filter(AnnouncedAddress.CONFIGS::contains)
                    .findFirst()
                    .ifPresent(name -> {
                        throw new IllegalArgumentException(
                                "config: " + name + " (expected: a cluster of one node, with the engine embedded)");
                    });
        }
        if (config.containsKey(RedisRelease.SETTING) && (isReal || sentinelCount > 0 || !logins.isEmpty())) {
            throw new IllegalArgumentException("redisVersion: " + config.get(RedisRelease.SETTING)
                    + " (expected: the engine embedded, without sentinels and users)");
        }
        if (isReal) {
            return RunningClusters.add(startRealServers(isRecorded));
        }
        RedisCluster redis = PreloadedLibraries.loadDuring(this::startServers);
        if (isRecorded) {
            redis.history().start();
        }
        return RunningClusters.add(redis);
    }

    private RedisCluster startServers() {
        return new RedisCluster(new RedisEngine(plan()));
    }

    private RedisCluster startRealServers(boolean isRecorded) {
        if (isRecorded || config.containsKey("aof-sync-on-wait")) {
            throw new IllegalArgumentException((isRecorded ? "history: true" : "config: aof-sync-on-wait")
                    + " with the engine redis (expected: the engine embedded, which alone has it)");
        }
        ServerPlan plan = plan();
        return new RedisCluster(RealRedisEngine.start(RedisProgram.find(defaultSettings()), plan));
    }

    private int masterCount() {
        return masters.orElse(3);
    }

    private int serverCount() {
        return masterCount() * (1 + replicasPerMaster.orElse(isCluster ? 1 : 0));
    }

    private ServerPlan plan() {
        if (sentinelCount > 0 && (isCluster || serverCount() == 1)) {
            throw new IllegalArgumentException(
                    "sentinels: " + sentinelCount + (isCluster ? " for a Redis Cluster" : " without replicas")
                            + " (expected: one master without a cluster, and at least one replica that they can promote)");
        }
        Map<String, String> all = new TreeMap<>(config);
        // Reference redis#defaults-and-times: `appendfsync` without `appendonly` | has no effect | turns the
        // append-only file on
        all.putIfAbsent("appendonly", config.containsKey("appendfsync") ? "yes" : "no");
        // A server that has an append-only file never loads a snapshot.
        // Reference redis#defaults-and-times: the default of `save`, if the append-only file is on | snapshots stay on
        // | snapshots are off. To get them, set `save`, as in `"save=3600 1"`
        if ("no".equalsIgnoreCase(all.get("appendonly"))) {
            all.putIfAbsent("save", SAVE_POINTS);
        }
        SentinelSpec sentinels = SentinelSpec.of(sentinelCount, sentinelConfig);
        sentinels.requireHostsMatch(all.getOrDefault(HostNames.OF_REPLICA, ""));
        return new ServerPlan(
                isCluster, masterCount(), serverCount(), all, seed, sentinels, hasTls, List.copyOf(logins));
    }

    private static int inRange(String name, int value, int least, int most) {
        if (value < least || value > most) {
            throw new IllegalArgumentException(name + ": " + value + " (expected: " + least + " to " + most + ")");
        }
        return value;
    }
}
