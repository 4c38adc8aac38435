package io.embeddedcluster.internal.judge.recording;

import io.embeddedcluster.internal.history.OperationRecording;
import io.embeddedcluster.internal.judge.operation.KafkaOperation;
import io.embeddedcluster.internal.judge.operation.OperationReader;
import io.embeddedcluster.internal.judge.operation.OperationWriter;
import java.nio.ByteBuffer;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** The operations of all clients of brokers and quorum nodes. Threading: any thread. */
public final class Recording extends OperationRecording<KafkaOperation> {

    private volatile boolean hasQuorumClients;

    /** Makes a recording that is off. */
    public Recording(LongSupplier clockMicros) {
        super(clockMicros);
    }

    void quorumClientConnects() {
        hasQuorumClients = true;
    }

    /** {@return whether a client other than a broker has connected to a quorum node, also while the recording was off} */
    public boolean hasQuorumClients() {
        return hasQuorumClients;
    }

    @Override
    protected byte[] encode(KafkaOperation operation) {
        return OperationWriter.encode(operation);
    }

    @Override
    protected Function<ByteBuffer, KafkaOperation> newDecoder() {
        return new OperationReader()::decode;
    }

    @Override
    protected long beginMicros(KafkaOperation operation) {
        return operation.call().beginMicros();
    }
}
