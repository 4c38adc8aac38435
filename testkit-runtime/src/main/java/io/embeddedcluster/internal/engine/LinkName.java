package io.embeddedcluster.internal.engine;

/**
 * One direction between two nodes, or between clients and a node.
 *
 * @param from the sender: the name of a node, {@link #CLIENT}, or an address that a node calls
 * @param to the receiver: the name of a node, {@link #CLIENT}, or an address that a node calls
 */
public record LinkName(String from, String to) {

    /** All clients outside of the cluster. */
    public static final String CLIENT = "client";

    /** {@return whether an end is an address outside of the cluster, as {@code host:port}} */
    public static boolean isAddress(String end) {
        return end.contains(":");
    }

    /** Returns the other direction. */
    public LinkName reversed() {
        return new LinkName(to, from);
    }

    @Override
    public String toString() {
        return from + "->" + to;
    }
}
