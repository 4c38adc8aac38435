package io.embeddedcluster.internal.judge.operation;

import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.wire.WireReader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Decodes what {@link OperationWriter} has written. The operations of one reader share equal senders and partitions. Threading: one thread. */
public final class OperationReader {

    private static final String FIELD = "operation";

    private final Map<String, String> names = new HashMap<>();
    private final Map<Sender, Sender> senders = new HashMap<>();
    private final Map<PartitionId, PartitionId> partitions = new HashMap<>();
    private final Map<ProducerEpoch, ProducerEpoch> producers = new HashMap<>();
    private WireReader in = new WireReader(ByteBuffer.allocate(0));

    /** {@return the operation in these bytes} */
    public KafkaOperation decode(ByteBuffer bytes) {
        in = new WireReader(bytes);
        OperationType type = OperationType.ALL.get(in.readInt8(FIELD));
        Sender sender = shared(senders, new Sender(text(), text(), text()));
        return type.reader().apply(new Call(sender, number(), number(), ErrorCode.of(in.readInt16(FIELD))), this);
    }

    private static <T> T shared(Map<T, T> known, T value) {
        return known.computeIfAbsent(value, Function.identity());
    }

    String text() {
        return new String(in.readBytes(FIELD, true), StandardCharsets.UTF_8);
    }

    /** {@return a text that many operations have, so that they share one string} */
    String name() {
        return shared(names, text());
    }

    List<String> texts() {
        return in.readArray(FIELD, true, this::text);
    }

    long number() {
        return in.readInt64(FIELD);
    }

    int smallNumber() {
        return in.readInt32(FIELD);
    }

    boolean flag() {
        return in.readBool(FIELD);
    }

    PartitionId partition() {
        return shared(partitions, new PartitionId(text(), in.readUuid(FIELD), smallNumber()));
    }

    List<PartitionId> partitions() {
        return in.readArray(FIELD, true, this::partition);
    }

    Member member() {
        return new Member(name(), name(), flag());
    }

    ProducerEpoch producer() {
        return shared(producers, new ProducerEpoch(number(), in.readInt16(FIELD)));
    }

    SentBatch batch() {
        ByteBuffer bytes = ByteBuffer.wrap(in.readBytes(FIELD, true));
        return new SentBatch(producer(), smallNumber(), smallNumber(), number(), bytes);
    }

    List<AbortedStart> aborted() {
        return in.readArray(FIELD, true, () -> new AbortedStart(number(), number()));
    }
}
