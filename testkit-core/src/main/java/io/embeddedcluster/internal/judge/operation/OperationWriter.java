package io.embeddedcluster.internal.judge.operation;

import io.embeddedcluster.internal.kafka.wire.WireWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Encodes one operation. The bytes live only as long as their cluster, so they have no version. */
public final class OperationWriter {

    private final WireWriter out = new WireWriter();

    private OperationWriter() {}

    /** {@return the bytes of an operation, for {@link OperationReader}} */
    public static byte[] encode(KafkaOperation operation) {
        OperationWriter writer = new OperationWriter();
        Call call = operation.call();
        writer.out.writeInt8((byte) OperationType.indexOf(operation));
        writer.text(call.client())
                .text(call.sender().connection())
                .text(call.sender().node());
        writer.number(call.beginMicros()).number(call.endMicros());
        writer.out.writeInt16(call.error().code());
        operation.write(writer);
        return writer.out.toByteArray();
    }

    /** As bytes, because the protocol's strings have a limit. */
    OperationWriter text(String text) {
        out.writeBytes(text.getBytes(StandardCharsets.UTF_8), true);
        return this;
    }

    OperationWriter texts(List<String> texts) {
        out.writeArray(texts, true, this::text);
        return this;
    }

    OperationWriter number(long number) {
        out.writeInt64(number);
        return this;
    }

    OperationWriter smallNumber(int number) {
        out.writeInt32(number);
        return this;
    }

    OperationWriter flag(boolean flag) {
        out.writeBool(flag);
        return this;
    }

    OperationWriter partition(PartitionId partition) {
        text(partition.topic());
        out.writeUuid(partition.topicId());
        return smallNumber(partition.partition());
    }

    OperationWriter partitions(List<PartitionId> partitions) {
        out.writeArray(partitions, true, this::partition);
        return this;
    }

    OperationWriter member(Member member) {
        return text(member.group()).text(member.id()).flag(member.isStatic());
    }

    OperationWriter producer(ProducerEpoch producer) {
        out.writeInt64(producer.id());
        out.writeInt16(producer.epoch());
        return this;
    }

    OperationWriter batch(SentBatch batch) {
        byte[] bytes = new byte[batch.bytes().remaining()];
        batch.bytes().duplicate().get(bytes);
        out.writeBytes(bytes, true);
        return producer(batch.producer())
                .smallNumber(batch.baseSequence())
                .smallNumber(batch.recordCount())
                .number(batch.fingerprint());
    }

    OperationWriter aborted(List<AbortedStart> transactions) {
        out.writeArray(transactions, true, each -> number(each.producerId()).number(each.firstOffset()));
        return this;
    }
}
