package io.embeddedcluster.history;

/**
 * One thing that a client has asked of a node, or an effect that the application has reported. Times are on the clock of the {@link
 * Journal}, but in microseconds.
 *
 * @param client the client's name for itself, such as Kafka's {@code client.id}; for an effect, the name of the thread
 * @param node the node that got the request; empty for an effect
 * @param function {@code produce}, {@code fetch}, {@code commit}, {@code read-offset}, {@code join}, {@code assign}, {@code heartbeat}, {@code leave}, {@code
 *     end-transaction} or {@code effect}
 * @param subject a partition such as {@code orders-0}; for {@code join}, {@code assign}, {@code heartbeat} and {@code leave}, the group; for {@code
 *     end-transaction}, the transactional id; for an effect, the name of its list
 * @param detail the other facts, as {@code key=value} with spaces between them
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
