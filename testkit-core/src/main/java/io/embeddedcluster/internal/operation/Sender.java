package io.embeddedcluster.internal.operation;

/**
 * The connection over which a request came.
 *
 * @param client the client id
 * @param connection the address of the client's end
 * @param node the broker
 */
public record Sender(String client, String connection, String node) {}
