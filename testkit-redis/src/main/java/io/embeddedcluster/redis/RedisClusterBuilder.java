package io.embeddedcluster.redis;

import io.embeddedcluster.internal.config.SimilarNames;
import io.embeddedcluster.internal.history.HistorySetting;
import io.embeddedcluster.redis.internal.command.Settings;
import io.embeddedcluster.redis.internal.engine.RedisEngine;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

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

    /** The configs that follow from the number of servers. */
    private static final Set<String> OWN_CONFIGS = Set.of("cluster-enabled", "replicaof");

    private final Map<String, String> config =
            new TreeMap<>(Map.of("appendonly", "yes", "appendfsync", "everysec", "cluster-node-timeout", "1000"));
    private boolean isCluster = true;
    private int masters = 3;
    private int replicasPerMaster = 1;
    private boolean hasHistory;
    private long seed;

    RedisClusterBuilder() {}

    /**
     * Sets the number of masters, which share the slots of the cluster.
     *
     * @param count 1 to {@value #MAX_MASTERS}; 3 by default. A cluster needs at least 3 masters to replace one that has died. Without a
     *     cluster there is 1 master
     */
    public RedisClusterBuilder masters(int count) {
        masters = inRange("masters", count, 1, isCluster ? MAX_MASTERS : 1);
        return this;
    }

    /**
     * Sets how many replicas copy each master.
     *
     * @param count 0 to {@value #MAX_REPLICAS}; 1 by default
     */
    public RedisClusterBuilder replicasPerMaster(int count) {
        replicasPerMaster = inRange("replicasPerMaster", count, 0, MAX_REPLICAS);
        return this;
    }

    /**
     * Starts one server without Redis Cluster: it has all keys, and no other server replaces it. {@link #replicasPerMaster} after this method
     * gives it replicas.
     */
    public RedisClusterBuilder singleServer() {
        isCluster = false;
        masters = 1;
        replicasPerMaster = 0;
        return this;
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

    /** Starts the servers, and returns when they serve clients. */
    public RedisCluster start() {
        boolean isRecorded = HistorySetting.isOn(Map.of()) || hasHistory;
        RedisCluster redis = new RedisCluster(
                isCluster
                        ? RedisEngine.cluster(seed, masters, masters * (1 + replicasPerMaster), config)
                        : new RedisEngine(seed, replicasPerMaster, config));
        if (isRecorded) {
            redis.history().start();
        }
        return redis;
    }

    private static int inRange(String name, int value, int least, int most) {
        if (value < least || value > most) {
            throw new IllegalArgumentException(name + ": " + value + " (expected: " + least + " to " + most + ")");
        }
        return value;
    }
}
