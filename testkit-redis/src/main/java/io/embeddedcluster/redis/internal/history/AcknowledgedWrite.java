package io.embeddedcluster.redis.internal.history;

/**
 * A write of a client, whose reply has left the server.
 *
 * @param position of the last change that the write has made
 * @param command in lower case
 * @param database the index of the client's database
 * @param offset of replication after the write; 0 if the server has had no replica yet
 * @param millis cluster time
 * @param isDurable whether the server had to sync its append-only file before the reply
 */
public record AcknowledgedWrite(
        Position position,
        String command,
        WrittenKeys keys,
        int database,
        long offset,
        long millis,
        boolean isDurable) {}
