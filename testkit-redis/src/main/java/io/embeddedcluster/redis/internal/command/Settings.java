package io.embeddedcluster.redis.internal.command;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.config.WrongInputException;
import io.embeddedcluster.redis.internal.command.Parameter.Kind;
import io.embeddedcluster.redis.internal.data.Packing;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The configuration of one server. A server knows only parameters that have an effect, and parameters that only tune the process of Redis. */
public final class Settings {

    /** The value of the config {@code databases}. With a larger value, the servers do not start. */
    @Limit("Redis")
    private static final int MOST_DATABASES = 1_024;

    private final Map<String, Parameter> parameters = new TreeMap<>();
    private final Map<String, Current> values = new LinkedHashMap<>();

    private final List<Runnable> listeners = new ArrayList<>();
    private final RenamedCommands renamedCommands;
    private final RedisRelease release;

    /**
     * Creates the configuration of a server that starts.
     *
     * @param given parameters that differ from their defaults, by name
     * @throws IllegalArgumentException if there is no such parameter, or if it does not take the value
     */
    public Settings(Map<String, String> given) {
        addForDisk();
        addForOtherServers();
        addForClients();
        addForMemory();
        addForTuning();
        renamedCommands = RenamedCommands.parse(given.getOrDefault(RenamedCommands.SETTING, ""));
        release = new RedisRelease(given.getOrDefault(RedisRelease.SETTING, RedisRelease.DEFAULT));
        Map<String, String> ofParameters = new LinkedHashMap<>(given);
        ofParameters.remove(RenamedCommands.SETTING);
        ofParameters.remove(RedisRelease.SETTING);
        ofParameters.forEach((name, value) -> {
            Parameter parameter = find(name).orElseThrow(() -> new IllegalArgumentException("no parameter " + name));
            String problem = parameter.problemOf(value);
            if (!problem.isEmpty()) {
                String message = name + " " + value + ": " + problem;
                throw parameter.isWrongForRedis(value)
                        ? new WrongInputException(message)
                        : new IllegalArgumentException(message);
            }
            set(parameter, value);
        });
        if (number("databases") > MOST_DATABASES) {
            throw new IllegalArgumentException(
                    "databases: " + text("databases") + " (expected: at most " + MOST_DATABASES + ")");
        }
    }

    private void addForDisk() {
        add("aof-load-truncated", "yes", Kind.YES_NO);
        add("aof-sync-on-wait", "no", Kind.YES_NO);
        add("appendfsync", "everysec", Kind.oneOf("everysec", "always", "no"));
        add("appendonly", "no", Kind.YES_NO);
        add("auto-aof-rewrite-min-size", "67108864", Kind.MEMORY);
        add("auto-aof-rewrite-percentage", "100", Kind.from(0));
        add("key-load-delay", "0", Kind.from(0));
        add("rdb-key-save-delay", "0", Kind.from(0));
        add("save", "", Kind.SAVE_POINTS);
        add("stop-writes-on-bgsave-error", "yes", Kind.YES_NO);
    }

    private void addForOtherServers() {
        add("cluster-allow-reads-when-down", "no", Kind.YES_NO);
        add(AnnouncedAddress.BUS_PORT, "0", Kind.PORT);
        add(AnnouncedAddress.HOST, "", Kind.OWN_HOST);
        add(AnnouncedAddress.PORT, "0", Kind.PORT);
        add("cluster-enabled", "no", Kind.YES_NO);
        add("cluster-node-timeout", "15000", Kind.from(0));
        add("cluster-replica-validity-factor", "10", Kind.from(0));
        add("cluster-require-full-coverage", "yes", Kind.YES_NO);
        add("min-replicas-max-lag", "10", Kind.from(0));
        add("min-replicas-to-write", "0", Kind.from(0));
        add("repl-backlog-size", "1048576", Kind.MEMORY);
        add("repl-ping-replica-period", "10", Kind.from(1));
        add("repl-timeout", "60", Kind.from(1));
        add(HostNames.OF_REPLICA, "", Kind.OWN_HOST);
        add("replica-priority", "100", Kind.from(0));
        add("replica-read-only", "yes", Kind.YES_NO);
        add("replica-serve-stale-data", "yes", Kind.YES_NO);
        add("replicaof", "", Kind.TEXT);
    }

    private void addForClients() {
        add("busy-reply-threshold", "5000", Kind.from(0));
        add(
                OutputLimit.SETTING,
                "normal 0 0 0 slave " + OutputLimit.OF_REPLICAS + " pubsub 33554432 8388608 60",
                Kind.OUTPUT_LIMITS);
        add("databases", "16", Kind.from(1));
        add("maxclients", "10000", Kind.from(1));
        add(KeyspaceEvents.SETTING, "", Kind.EVENTS);
        add("requirepass", "", Kind.TEXT);
        add("slowlog-log-slower-than", "-1", Kind.from(-1));
        add("slowlog-max-len", "128", Kind.from(0));
        add("timeout", "0", Kind.from(0));
        add("tracking-table-max-keys", "1000000", Kind.from(0));
    }

    private void addForMemory() {
        add("maxmemory", "0", Kind.MEMORY);
        add(
                "maxmemory-policy",
                "noeviction",
                Kind.oneOf(
                        "volatile-lru",
                        "volatile-lfu",
                        "volatile-random",
                        "volatile-ttl",
                        "allkeys-lru",
                        "allkeys-lfu",
                        "allkeys-random",
                        "noeviction"));
        add("maxmemory-samples", "5", Kind.from(1));
        for (String type : List.of("hash", "set", "zset")) {
            add(type + "-max-listpack-entries", type.equals("hash") ? "512" : "128", Kind.from(0));
            add(type + "-max-listpack-value", "64", Kind.MEMORY);
        }
        add("list-max-listpack-size", "-2", Kind.from(Integer.MIN_VALUE));
        add("set-max-intset-entries", "512", Kind.from(0));
        add("stream-node-max-bytes", "4096", Kind.MEMORY);
        add("stream-node-max-entries", "100", Kind.from(0));
    }

    /** These parameters change no reply of Redis, so the server only keeps their values. */
    private void addForTuning() {
        for (String name : List.of(
                "activerehashing", "aof-use-rdb-preamble", "dynamic-hz", "rdbcompression", "repl-diskless-sync")) {
            add(name, "yes", Kind.YES_NO);
        }
        for (String name : List.of(
                "activedefrag",
                "lazyfree-lazy-eviction",
                "lazyfree-lazy-expire",
                "lazyfree-lazy-server-del",
                "lazyfree-lazy-user-del",
                "lazyfree-lazy-user-flush",
                "replica-lazy-flush")) {
            add(name, "no", Kind.YES_NO);
        }
        add("hz", "10", Kind.from(0));
        add("list-compress-depth", "0", Kind.from(0));
        add("loglevel", "notice", Kind.oneOf("debug", "verbose", "notice", "warning", "nothing"));
        add("tcp-keepalive", "300", Kind.from(0));
    }

    /** {@return the names of all configs with which a server can start} */
    public static Set<String> names() {
        Set<String> names = new TreeSet<>(new Settings(Map.of()).parameters.keySet());
        names.add(RenamedCommands.SETTING);
        return names;
    }

    /** {@return the effect of {@code rename-command}} It is no parameter, so {@code CONFIG} neither shows nor changes it. */
    public RenamedCommands renamedCommands() {
        return renamedCommands;
    }

    /** {@return the release that clients see} */
    public RedisRelease release() {
        return release;
    }

    private void add(String name, String value, Kind kind) {
        parameters.put(name, new Parameter(name, kind));
        values.put(name, new Current(value));
    }

    /** {@return the parameter with this name, which can be its older name} */
    public Optional<Parameter> find(String name) {
        return Optional.ofNullable(parameters.get(name.toLowerCase(Locale.ROOT)
                .replace("slave", "replica")
                .replace("ziplist", "listpack")
                .replace("lua-time-limit", "busy-reply-threshold")));
    }

    public Collection<Parameter> all() {
        return parameters.values();
    }

    /** Changes a parameter. The caller has checked the value. */
    public void set(Parameter parameter, String value) {
        Current current = current(parameter.name());
        current.text = parameter.normal(value, current.text);
        current.number = null;
    }

    public void tellListeners() {
        listeners.forEach(Runnable::run);
    }

    /** Runs an action after each change. */
    public void onChange(Runnable listener) {
        listeners.add(listener);
    }

    /** {@return the value of a parameter} */
    public String text(String name) {
        return current(name).text;
    }

    /** {@return the value of a parameter, also after each change} It spares the look-up by name if each request needs the value. */
    public Current current(String name) {
        Current value = values.get(name);
        if (value == null) {
            throw new IllegalArgumentException("no parameter " + name);
        }
        return value;
    }

    /** {@return the value of a parameter that is a number} */
    public long number(String name) {
        return current(name).number();
    }

    /** {@return up to which size the server packs values} */
    public Packing packing() {
        return new Packing(
                packed("hash"),
                number("set-max-intset-entries"),
                packed("set"),
                packed("zset"),
                number("list-max-listpack-size"),
                new Packing.Limit(number("stream-node-max-entries"), number("stream-node-max-bytes")));
    }

    private Packing.Limit packed(String type) {
        return new Packing.Limit(number(type + "-max-listpack-entries"), number(type + "-max-listpack-value"));
    }

    /** {@return whether a parameter is {@code yes}} */
    public boolean isOn(String name) {
        return text(name).equals("yes");
    }

    /** The present value of one parameter. */
    public static final class Current {

        private String text;
        private @Nullable Long number;

        private Current(String text) {
            this.text = text;
        }

        public String text() {
            return text;
        }

        /** {@return the value of a parameter that is a number} */
        public long number() {
            if (number == null) {
                number = Long.valueOf(text);
            }
            return number;
        }
    }
}
