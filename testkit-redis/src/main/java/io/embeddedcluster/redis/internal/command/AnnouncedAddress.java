package io.embeddedcluster.redis.internal.command;

import java.util.Set;

/** The configs for the address that the only node of a cluster names to its clients, such as the published port of its container. The nodes do not pass it on. */
public final class AnnouncedAddress {

    public static final String HOST = "cluster-announce-ip";
    public static final String PORT = "cluster-announce-port";
    public static final String BUS_PORT = "cluster-announce-bus-port";

    /** The names of the configs. */
    public static final Set<String> CONFIGS = Set.of(HOST, PORT, BUS_PORT);

    private AnnouncedAddress() {}
}
