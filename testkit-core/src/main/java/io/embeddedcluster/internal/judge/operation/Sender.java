package io.embeddedcluster.internal.judge.operation;

/**
 * The connection over which a request came.
 *
 * @param client the client id, or the session of a ZooKeeper client
 * @param connection the address of the client's end; empty for a ZooKeeper client
 * @param node the broker or the quorum node
 */
public record Sender(String client, String connection, String node) {}
