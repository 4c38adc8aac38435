package io.embeddedcluster.redis.internal.command;

/** The two names of the host on which all nodes run. */
public final class HostNames {

    public static final String IP = "127.0.0.1";
    public static final String NAME = "localhost";

    /** The config with the host that a replica names to its master. */
    public static final String OF_REPLICA = "replica-announce-ip";

    private HostNames() {}

    /** {@return an address {@code host:port} in the form in which the testkit names its nodes} */
    public static String resolved(String address) {
        return address.replace(NAME + ":", IP + ":");
    }
}
