package io.embeddedcluster.redis.internal.command;

import io.embeddedcluster.redis.internal.command.Parameter.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The configuration of one server. A server knows only parameters that have an effect. */
public final class Settings {

    private static final int MOST_DATABASES = 1_024;

    private final Map<String, Parameter> parameters = new TreeMap<>();
    private final Map<String, String> values = new LinkedHashMap<>();
    private final List<Runnable> listeners = new ArrayList<>();

    /**
     * Creates the configuration of a server that starts.
     *
     * @param given parameters that differ from their defaults, by name
     * @throws IllegalArgumentException if there is no such parameter, or if it does not take the value
     */
    public Settings(Map<String, String> given) {
        add("aof-load-truncated", "yes", Kind.YES_NO);
        add("aof-sync-on-wait", "no", Kind.YES_NO);
        add("appendfsync", "everysec", Kind.oneOf("everysec", "always", "no"));
        add("appendonly", "no", Kind.YES_NO);
        add("auto-aof-rewrite-min-size", "67108864", Kind.MEMORY);
        add("auto-aof-rewrite-percentage", "100", Kind.from(0));
        add("busy-reply-threshold", "5000", Kind.from(0));
        add("cluster-allow-reads-when-down", "no", Kind.YES_NO);
        add("cluster-enabled", "no", Kind.YES_NO);
        add("cluster-node-timeout", "15000", Kind.from(0));
        add("cluster-replica-validity-factor", "10", Kind.from(0));
        add("cluster-require-full-coverage", "yes", Kind.YES_NO);
        add("databases", "16", Kind.from(1));
        add("key-load-delay", "0", Kind.from(0));
        add("maxclients", "10000", Kind.only("10000"));
        add("maxmemory", "0", Kind.only("0"));
        add("maxmemory-policy", "noeviction", Kind.only("noeviction"));
        add("min-replicas-max-lag", "10", Kind.from(0));
        add("min-replicas-to-write", "0", Kind.from(0));
        add(KeyspaceEvents.SETTING, "", Kind.EVENTS);
        add("repl-backlog-size", "1048576", Kind.MEMORY);
        add("repl-ping-replica-period", "10", Kind.from(1));
        add("repl-timeout", "60", Kind.from(1));
        add("replica-priority", "100", Kind.from(0));
        add("replica-read-only", "yes", Kind.YES_NO);
        add("replica-serve-stale-data", "yes", Kind.YES_NO);
        add("replicaof", "", Kind.TEXT);
        add("requirepass", "", Kind.TEXT);
        add("save", "", Kind.only(""));
        add("timeout", "0", Kind.only("0"));
        given.forEach((name, value) -> {
            Parameter parameter = find(name).orElseThrow(() -> new IllegalArgumentException("no parameter " + name));
            String problem = parameter.problemOf(value);
            if (!problem.isEmpty()) {
                throw new IllegalArgumentException(name + " " + value + ": " + problem);
            }
            values.put(parameter.name(), parameter.normal(value));
        });
        if (number("databases") > MOST_DATABASES) {
            throw new IllegalArgumentException(
                    "databases: " + text("databases") + " (expected: at most " + MOST_DATABASES + ")");
        }
    }

    /** {@return the names of all parameters} */
    public static Set<String> names() {
        return Set.copyOf(new Settings(Map.of()).parameters.keySet());
    }

    private void add(String name, String value, Kind kind) {
        parameters.put(name, new Parameter(name, kind));
        values.put(name, value);
    }

    /** {@return the parameter with this name, which can be its older name} */
    public Optional<Parameter> find(String name) {
        return Optional.ofNullable(parameters.get(name.toLowerCase(Locale.ROOT)
                .replace("slave", "replica")
                .replace("lua-time-limit", "busy-reply-threshold")));
    }

    public Collection<Parameter> all() {
        return parameters.values();
    }

    /** Changes a parameter. The caller has checked the value. */
    public void set(Parameter parameter, String value) {
        values.put(parameter.name(), parameter.normal(value));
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
        String value = values.get(name);
        if (value == null) {
            throw new IllegalArgumentException("no parameter " + name);
        }
        return value;
    }

    /** {@return the value of a parameter that is a number} */
    public long number(String name) {
        return Long.parseLong(text(name));
    }

    /** {@return whether a parameter is {@code yes}} */
    public boolean isOn(String name) {
        return text(name).equals("yes");
    }
}
