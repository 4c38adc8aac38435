package io.embeddedcluster.rabbitmq.internal.queue;

import io.embeddedcluster.rabbitmq.internal.message.Delivery;
import io.embeddedcluster.rabbitmq.internal.wire.FieldReader;
import io.embeddedcluster.rabbitmq.internal.wire.FieldWriter;
import java.util.List;
import java.util.Optional;

/** A message from a queue to a node. */
public sealed interface Notice {

    /** Calls the method of the receiver for this notice. */
    void tell(Receiver receiver);

    /** Writes what {@link #read} reads. */
    void write(FieldWriter out);

    /** Reads a notice. */
    static Notice read(FieldReader in) {
        char kind = (char) in.octet();
        return switch (kind) {
            case 'b' -> new Done(in.int64(), in.list(FieldReader::int64));
            case 'd' -> new Deliver(in.int64(), Delivery.read(in));
            case 'a' ->
                new Result(
                        in.int64(),
                        in.constant(Status.class),
                        in.int32(),
                        in.int32(),
                        in.list(Delivery::read).stream().findFirst());
            case 'g' -> new Knock(in.int64(), in.flag());
            default -> throw new IllegalStateException("no notice has the kind " + kind);
        };
    }

    /** Gets the notices of one queue. */
    interface Receiver {
        /** Gets a notice. */
        void on(Done done);
        /** Gets a notice. */
        void on(Deliver deliver);
        /** Gets a notice. */
        void on(Result result);
        /** Gets a notice. */
        void on(Knock knock);
    }

    /** The queue has applied a batch, and its messages are safe, except for the refused messages. */
    record Done(long batchNumber, List<Long> refusedMessageIds) implements Notice {
        @Override
        public void tell(Receiver receiver) {
            receiver.on(this);
        }

        @Override
        public void write(FieldWriter out) {
            out.octet('b').int64(batchNumber).list(refusedMessageIds, (id, each) -> each.int64(id));
        }
    }

    /** A message for a consumer. */
    record Deliver(long consumerId, Delivery delivery) implements Notice {
        @Override
        public void tell(Receiver receiver) {
            receiver.on(this);
        }

        @Override
        public void write(FieldWriter out) {
            delivery.write(out.octet('d').int64(consumerId));
        }
    }

    /**
     * The queue has a message for a consumer whose channel has a global prefetch count.
     *
     * @param isWithdrawn true if the queue had no use for the room that the channel has granted
     */
    record Knock(long consumerId, boolean isWithdrawn) implements Notice {
        @Override
        public void tell(Receiver receiver) {
            receiver.on(this);
        }

        @Override
        public void write(FieldWriter out) {
            out.octet('g').int64(consumerId).flag(isWithdrawn);
        }
    }

    /** How a call has ended. */
    enum Status {
        /** The queue has done what the call asks for. */
        OK,
        /** The queue has consumers that exclude the call. */
        IN_USE,
        /** The queue has messages that exclude the call. */
        NOT_EMPTY,
        /** The queue is deleted. The topology may still have it. */
        GONE,
        /** The node of a classic queue is down. Only the caller's own node gives this answer. */
        UNREACHABLE
    }

    /**
     * The answer to a call.
     *
     * @param messageCount the ready messages; for a purge or a deletion, the messages that it has removed
     * @param delivery the message of a get
     */
    record Result(long callId, Status status, int messageCount, int consumerCount, Optional<Delivery> delivery)
            implements Notice {
        /** {@return an answer without numbers} */
        public static Result of(long callId, Status status) {
            return new Result(callId, status, 0, 0, Optional.empty());
        }

        @Override
        public void tell(Receiver receiver) {
            receiver.on(this);
        }

        @Override
        public void write(FieldWriter out) {
            out.octet('a')
                    .int64(callId)
                    .constant(status)
                    .int32(messageCount)
                    .int32(consumerCount)
                    .list(delivery.stream().toList(), Delivery::write);
        }
    }
}
