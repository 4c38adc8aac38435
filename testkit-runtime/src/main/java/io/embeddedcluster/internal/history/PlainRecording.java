package io.embeddedcluster.internal.history;

import io.embeddedcluster.history.Operation;
import io.embeddedcluster.history.Outcome;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** The operations of all clients of a system that needs no operations of its own. Threading: any thread. */
public class PlainRecording extends OperationRecording<Operation> {

    /** Makes a recording that is off. */
    public PlainRecording(LongSupplier clockMicros) {
        super(clockMicros);
    }

    @Override
    protected final byte[] encode(Operation each) {
        List<byte[]> texts = Stream.of(
                        each.client(),
                        each.node(),
                        each.function(),
                        each.subject(),
                        each.detail(),
                        each.outcome().name())
                .map(text -> text.getBytes(StandardCharsets.UTF_8))
                .toList();
        int textBytes =
                texts.stream().mapToInt(text -> Integer.BYTES + text.length).sum();
        ByteBuffer out = ByteBuffer.allocate(textBytes + 2 * Long.BYTES);
        texts.forEach(text -> out.putInt(text.length).put(text));
        return out.putLong(each.beginMicros()).putLong(each.endMicros()).array();
    }

    @Override
    protected final Function<ByteBuffer, Operation> newDecoder() {
        return in -> new Operation(
                text(in),
                text(in),
                text(in),
                text(in),
                text(in),
                Outcome.valueOf(text(in)),
                in.getLong(),
                in.getLong());
    }

    private static String text(ByteBuffer in) {
        byte[] bytes = new byte[in.getInt()];
        in.get(bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }

    @Override
    protected final long beginMicros(Operation operation) {
        return operation.beginMicros();
    }
}
