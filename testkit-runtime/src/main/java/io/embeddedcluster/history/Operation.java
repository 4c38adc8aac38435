package io.embeddedcluster.history;

/**
 * One thing that a client has asked of a node, or an effect that the application has reported. Times are on the clock of the {@link
 * Journal}, but in microseconds.
 *
 * @param client Kafka's {@code client.id}; the id of a ZooKeeper session, such as {@code 0x1000a}; the name of a Redis connection, or else its
 *     address; for an effect, the name of the thread
 * @param node the node that got the request; empty for an effect
 * @param function for Kafka, {@code produce}, {@code fetch}, {@code commit}, {@code read-offset}, {@code join}, {@code assign}, {@code
 *     heartbeat}, {@code leave}, {@code acquire}, {@code acknowledge}, {@code reset-group} or {@code end-transaction};
 *     for ZooKeeper, the operation, such as {@code create} or {@code get-data}; for Redis,
 *     the command, such as {@code set} or {@code client-setname}; or {@code effect}
 * @param subject a partition such as {@code orders-0}; for {@code join}, {@code assign}, {@code heartbeat}, {@code leave} and {@code reset-group}, the group; for {@code
 *     end-transaction}, the transactional id; for ZooKeeper, the first path; for Redis, the first key; for an effect, the name of its list. Empty
 *     if the request names none
 * @param detail the other facts, as {@code key=value} with spaces between them; long values are cut, and passwords are left out
 * @param outcome what the client was told
 * @param beginMicros when the request arrived
 * @param endMicros when the answer left the node; the same as {@code beginMicros} if there was no answer
 */
public record Operation(
        String client,
        String node,
        String function,
        String subject,
        String detail,
        Outcome outcome,
        long beginMicros,
        long endMicros) {}
