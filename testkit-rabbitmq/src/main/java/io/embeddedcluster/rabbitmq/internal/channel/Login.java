package io.embeddedcluster.rabbitmq.internal.channel;

/**
 * The user of a connection.
 *
 * @param connectionId differs from the id of each other connection
 * @param client the name in a history
 * @param isTrusted whether the user needs no permissions, as for an import of definitions
 */
public record Login(long connectionId, String user, String virtualHost, String client, boolean isTrusted) {}
