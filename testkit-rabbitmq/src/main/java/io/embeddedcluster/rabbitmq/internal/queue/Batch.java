package io.embeddedcluster.rabbitmq.internal.queue;

import io.embeddedcluster.rabbitmq.internal.wire.FieldReader;
import io.embeddedcluster.rabbitmq.internal.wire.FieldWriter;
import java.util.List;

/**
 * The commands that one node sends to one queue at one time.
 *
 * @param node the number of the sender; 0 for the commands of the queue's own leader, which may come twice
 * @param sessionId higher after each start of the sender, and for a classic queue also after each lost connection
 * @param number counts the batches of a session from 1, so that the queue applies each batch once and in order
 * @param seenCount how many notices of this session the sender has got
 */
public record Batch(int node, long sessionId, long number, long seenCount, List<QueueCommand> commands) {

    /** {@return a batch of the leader} */
    public static Batch own(QueueCommand command) {
        return new Batch(0, 0, 0, 0, List.of(command));
    }

    /** Reads a batch. */
    public static Batch read(FieldReader in) {
        return new Batch(in.octet(), in.int64(), in.int64(), in.int64(), in.list(QueueCommand::read));
    }

    /** Reads a batch without its commands. */
    public static Batch readHead(FieldReader in) {
        return new Batch(in.octet(), in.int64(), in.int64(), in.int64(), List.of());
    }

    /** Writes what {@link #read} reads. */
    public void write(FieldWriter out) {
        out.octet(node).int64(sessionId).int64(number).int64(seenCount).list(commands, QueueCommand::write);
    }
}
