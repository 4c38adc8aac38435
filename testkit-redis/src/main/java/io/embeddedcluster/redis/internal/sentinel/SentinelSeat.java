package io.embeddedcluster.redis.internal.sentinel;

import java.util.List;

// Reference redis#defaults-and-times: a new sentinel knows the other nodes | within seconds | at once
/**
 * The configuration of a sentinel at its first start. The sentinel knows all nodes, as a real sentinel does after some seconds. All nodes have the same host.
 *
 * @param serverPorts the first master, and then its replicas
 * @param sentinelPorts all sentinels, this sentinel too
 * @param login the arguments of {@code AUTH} for the servers; none if they need no login
 */
public record SentinelSeat(
        SentinelSpec spec,
        List<Integer> serverPorts,
        List<Integer> sentinelPorts,
        List<String> login,
        SentinelRules rules) {

    /** The beginning of the name of each sentinel. */
    public static final String KIND = "sentinel";

    /** {@return the id of the sentinel with this port} A sentinel names its connections after the first eight digits, so these names contain its port. */
    public static String id(int port) {
        String digits = Integer.toString(port);
        return ("0".repeat(8 - digits.length()) + digits).repeat(5);
    }
}
