package io.embeddedcluster.redis.internal.sentinel;

import io.embeddedcluster.redis.internal.command.HostNames;
import io.embeddedcluster.redis.internal.command.RenamedCommands;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The sentinels that a test asks for. Redis has fixed periods for their work. Here, the periods shrink with {@code down-after-milliseconds}, and are the
 * periods of Redis at its default of 30 s.
 *
 * @param count 0 if the servers have no sentinels
 * @param quorum how many sentinels must miss the master
 * @param password for the clients of the sentinels
 * @param renamed the names under which the sentinels send commands to the servers
 */
public record SentinelSpec(
        int count,
        String masterName,
        int quorum,
        int downAfterMillis,
        int failoverTimeoutMillis,
        int parallelSyncCount,
        Optional<String> password,
        boolean resolvesHostnames,
        boolean announcesHostnames,
        RenamedCommands renamed) {

    private static final List<String> CONFIGS = List.of(
            "announce-hostnames",
            "down-after-milliseconds",
            "failover-timeout",
            "master-name",
            "parallel-syncs",
            "quorum",
            RenamedCommands.SETTING,
            "requirepass",
            "resolve-hostnames");

    /**
     * Reads the configs of the sentinels.
     *
     * @throws IllegalArgumentException if a config is unknown or has a wrong value
     */
    public static SentinelSpec of(int count, Map<String, String> config) {
        for (String name : config.keySet()) {
            if (count == 0 || !CONFIGS.contains(name)) {
                throw new IllegalArgumentException("sentinelConfig: " + name
                        + (count == 0
                                ? " without sentinels (expected: at least 1 sentinel)"
                                : " (expected: one of " + CONFIGS + ")"));
            }
        }
        if (config.containsKey("master-name") && !config.get("master-name").matches("[\\w.-]+")) {
            throw new IllegalArgumentException("master-name: " + config.get("master-name")
                    + " (expected: letters, digits, dots, hyphens and underscores)");
        }
        int quorum = number(config, "quorum", count / 2 + 1);
        if (count > 0 && quorum > count) {
            throw new IllegalArgumentException("quorum: " + quorum + " (expected: at most " + count
                    + ", the number of sentinels, or no failover can ever begin)");
        }
        return new SentinelSpec(
                count,
                config.getOrDefault("master-name", "mymaster"),
                quorum,
                number(config, "down-after-milliseconds", 1_000),
                number(config, "failover-timeout", 2_000),
                number(config, "parallel-syncs", 1),
                Optional.ofNullable(config.get("requirepass")).filter(given -> !given.isEmpty()),
                isOn(config, "resolve-hostnames"),
                isOn(config, "announce-hostnames"),
                renamedIn(config));
    }

    private static boolean isOn(Map<String, String> config, String name) {
        String value = config.getOrDefault(name, "no");
        if (!value.matches("(?i)yes|no")) {
            throw new IllegalArgumentException(name + ": " + value + " (expected: yes or no)");
        }
        return value.equalsIgnoreCase("yes");
    }

    // Reference redis#renamed-commands: Sentinels need `CONFIG`, `SLAVEOF` and `CLIENT`. If you rename `CONFIG` or
    // `SLAVEOF`, give the new names in the annotation's attribute `sentinelConfig` too.
    private static RenamedCommands renamedIn(Map<String, String> config) {
        RenamedCommands renamed = RenamedCommands.parse(config.getOrDefault(RenamedCommands.SETTING, ""));
        renamed.newNames().forEach((command, name) -> {
            if (!command.matches("CONFIG|SLAVEOF") || name.isEmpty()) {
                throw new IllegalArgumentException("sentinelConfig: rename-command " + command
                        + " (expected: CONFIG or SLAVEOF, with the name that the servers give it)");
            }
        });
        return renamed;
    }

    private static int number(Map<String, String> config, String name, int usual) {
        String value = config.get(name);
        if (value != null && !value.matches("[1-9]\\d{0,8}")) {
            throw new IllegalArgumentException(name + ": " + value + " (expected: a positive whole number)");
        }
        return value == null ? usual : Integer.parseInt(value);
    }

    /**
     * Checks the configs about host names.
     *
     * @param ofReplicas the value of {@code replica-announce-ip}
     * @throws IllegalArgumentException if real sentinels would not find the replicas, or would know a server under two names
     */
    public void requireHostsMatch(String ofReplicas) {
        boolean isName = ofReplicas.equalsIgnoreCase(HostNames.NAME);
        if (announcesHostnames && !(isName && resolvesHostnames)) {
            throw new IllegalArgumentException(
                    "announce-hostnames: yes (expected: also the sentinelConfig resolve-hostnames=yes, and the config replica-announce-ip=localhost)");
        }
        if (count > 0 && isName && !resolvesHostnames) {
            throw new IllegalArgumentException(
                    "replica-announce-ip: localhost (expected: also the sentinelConfig resolve-hostnames=yes, or the sentinels find no replica)");
        }
    }

    /** {@return the host of all nodes in the replies, events and orders of the sentinels} */
    public String host() {
        return announcesHostnames ? HostNames.NAME : HostNames.IP;
    }

    /** {@return the time between two pings, and between two questions to another sentinel} */
    public long pingMillis() {
        return period(1_000, downAfterMillis / 2);
    }

    /** {@return the time between two announcements of a sentinel's configuration} */
    public long helloMillis() {
        return period(2_000, downAfterMillis / 4);
    }

    /** {@return the time between two {@code INFO} to a server} */
    public long infoMillis() {
        return period(10_000, downAfterMillis);
    }

    /** {@return for how long a sentinel does nothing after it has stood still} */
    public long tiltMillis() {
        return period(30_000, downAfterMillis);
    }

    /** {@return the age from which a sentinel replaces a silent connection} */
    public long reconnectMillis() {
        return period(15_000, downAfterMillis * 2);
    }

    // Reference redis#defaults-and-times: the timers of sentinels | a ping every 1 s, an announcement every 2 s, `INFO`
    // every 10 s, and 30 s in TILT mode | these timers are shorter if `down-after-milliseconds` is short, also on [real
    // servers](#real-servers) that the testkit starts
    private static long period(int ofRedis, int scaled) {
        return Math.max(Sentinel.TICK_MILLIS, Math.min(ofRedis, scaled));
    }
}
