package io.embeddedcluster.rabbitmq.internal.wire;

import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads the method in a frame of a client. */
public final class MethodReader {

    /** The methods of the specification that {@link MethodId} leaves out: for each class, the ids of its methods. */
    private static final Map<Integer, Set<Integer>> OTHERS = Map.of(
            10, Set.of(10, 20, 21, 30, 41, 60, 61, 71),
            20, Set.of(11, 21),
            30, Set.of(11),
            40, Set.of(11, 21, 31, 51),
            50, Set.of(11, 21, 31, 41, 51),
            60, Set.of(11, 21, 31, 50, 60, 71, 72, 111),
            85, Set.of(11),
            90, Set.of(11, 21, 31));

    private MethodReader() {}

    /** The flags of one octet, lowest first. */
    private record Bits(int octet) {
        boolean has(int index) {
            return ((octet >> index) & 1) != 0;
        }
    }

    /**
     * Returns the method; empty if the specification has no such method.
     *
     * @throws MalformedFieldException if the fields are wrong
     */
    public static Optional<ClientMethod> read(ByteBuffer payload) {
        FieldReader in = new FieldReader(payload);
        int code = in.int32();
        MethodId id = MethodId.of(code);
        if (id == MethodId.OTHER) {
            boolean isKnown =
                    OTHERS.getOrDefault(code >>> Short.SIZE, Set.of()).contains(Short.toUnsignedInt((short) code));
            return isKnown ? Optional.of(new ClientMethod.Other(code)) : Optional.empty();
        }
        ClientMethod method = fields(id, in);
        if (in.hasMore()) {
            throw in.malformed("bytes follow the last field");
        }
        return Optional.of(method);
    }

    /** One line for each method is easier to compare with the specification than several methods. */
    private static ClientMethod fields(MethodId id, FieldReader in) {
        return switch (id) {
            case CONNECTION_START_OK ->
                before(new ClientMethod.StartOk(in.table(), in.shortText(), in.bytes()), in.shortText());
            case CONNECTION_TUNE_OK ->
                new ClientMethod.TuneOk(in.int16(), Integer.toUnsignedLong(in.int32()), in.int16());
            case CONNECTION_OPEN -> before(new ClientMethod.Open(in.shortText()), in.shortText(), in.flag());
            case CONNECTION_CLOSE, CHANNEL_CLOSE ->
                before(new ClientMethod.Plain(id), in.int16(), in.shortText(), in.int32());
            case CONNECTION_UPDATE_SECRET -> before(new ClientMethod.Plain(id), in.bytes(), in.shortText());
            case CHANNEL_OPEN -> before(new ClientMethod.Plain(id), in.shortText());
            case ACCESS_REQUEST -> before(new ClientMethod.Plain(id), in.shortText(), in.octet());
            case CONNECTION_CLOSE_OK, CHANNEL_CLOSE_OK, TX_SELECT, TX_COMMIT, TX_ROLLBACK, OTHER ->
                new ClientMethod.Plain(id);
            case CHANNEL_FLOW -> new ClientMethod.Flow(in.flag());
            case EXCHANGE_DECLARE -> declareExchange(name(in), in.shortText(), bits(in), in.table());
            case EXCHANGE_DELETE -> deleteExchange(name(in), bits(in));
            case EXCHANGE_BIND, EXCHANGE_UNBIND, QUEUE_BIND ->
                new ClientMethod.Bind(id, name(in), in.shortText(), in.shortText(), in.flag(), in.table());
            case QUEUE_UNBIND -> new ClientMethod.Bind(id, name(in), in.shortText(), in.shortText(), false, in.table());
            case QUEUE_DECLARE -> declareQueue(name(in), bits(in), in.table());
            case QUEUE_PURGE -> new ClientMethod.PurgeQueue(name(in), in.flag());
            case QUEUE_DELETE -> deleteQueue(name(in), bits(in));
            case QOS -> new ClientMethod.Qos(Integer.toUnsignedLong(in.int32()), in.int16(), in.flag());
            case CONSUME -> consume(name(in), in.shortText(), bits(in), in.table());
            case CANCEL -> new ClientMethod.Cancel(in.shortText(), in.flag());
            case PUBLISH -> publish(name(in), in.shortText(), bits(in));
            case GET -> new ClientMethod.Get(name(in), in.flag());
            case ACK -> new ClientMethod.Settle(id, in.int64(), in.flag(), false);
            case REJECT -> new ClientMethod.Settle(id, in.int64(), false, in.flag());
            case NACK -> nack(in.int64(), bits(in));
            case RECOVER, RECOVER_ASYNC -> new ClientMethod.Recover(id, in.flag());
            case CONFIRM_SELECT -> new ClientMethod.SelectConfirms(in.flag());
        };
    }

    /** Returns a method after the fields that follow it are read. */
    private static ClientMethod before(ClientMethod method, Object... unusedFields) {
        return method;
    }

    /** Reads the reserved ticket, and returns the name after it. */
    private static String name(FieldReader in) {
        in.int16();
        return in.shortText();
    }

    private static Bits bits(FieldReader in) {
        return new Bits(in.octet());
    }

    private static ClientMethod declareExchange(String name, String type, Bits bits, Table arguments) {
        return new ClientMethod.DeclareExchange(
                name, type, bits.has(0), bits.has(1), bits.has(2), bits.has(3), bits.has(4), arguments);
    }

    private static ClientMethod deleteExchange(String name, Bits bits) {
        return new ClientMethod.DeleteExchange(name, bits.has(0), bits.has(1));
    }

    private static ClientMethod declareQueue(String name, Bits bits, Table arguments) {
        return new ClientMethod.DeclareQueue(
                name, bits.has(0), bits.has(1), bits.has(2), bits.has(3), bits.has(4), arguments);
    }

    private static ClientMethod deleteQueue(String name, Bits bits) {
        return new ClientMethod.DeleteQueue(name, bits.has(0), bits.has(1), bits.has(2));
    }

    /** RabbitMQ does not implement the first flag, {@code no-local}. */
    private static ClientMethod consume(String queue, String tag, Bits bits, Table arguments) {
        return new ClientMethod.Consume(queue, tag, bits.has(1), bits.has(2), bits.has(3), arguments);
    }

    private static ClientMethod publish(String exchange, String key, Bits bits) {
        return new ClientMethod.Publish(exchange, key, bits.has(0), bits.has(1));
    }

    private static ClientMethod nack(long tag, Bits bits) {
        return new ClientMethod.Settle(MethodId.NACK, tag, bits.has(0), bits.has(1));
    }
}
