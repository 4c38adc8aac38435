package io.embeddedcluster.internal.history;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * A recording of operations that consist of a time and some texts. Threading: any thread.
 *
 * @param <T> an operation
 */
public abstract class TextRecording<T> extends OperationRecording<T> {

    /** Makes a recording that is off. */
    protected TextRecording(LongSupplier clockMicros) {
        super(clockMicros);
    }

    /** {@return the texts of an operation} */
    protected abstract List<String> texts(T operation);

    /** {@return the operation with these {@link #texts}} */
    protected abstract T operation(long beginMicros, List<String> texts);

    @Override
    protected final byte[] encode(T operation) {
        List<byte[]> texts = texts(operation).stream()
                .map(text -> text.getBytes(StandardCharsets.UTF_8))
                .toList();
        ByteBuffer out = ByteBuffer.allocate(Long.BYTES
                + texts.stream().mapToInt(text -> Integer.BYTES + text.length).sum());
        out.putLong(beginMicros(operation));
        texts.forEach(text -> out.putInt(text.length).put(text));
        return out.array();
    }

    @Override
    protected final Function<ByteBuffer, T> newDecoder() {
        return in -> {
            long beginMicros = in.getLong();
            List<String> texts = new ArrayList<>();
            while (in.hasRemaining()) {
                byte[] bytes = new byte[in.getInt()];
                in.get(bytes);
                texts.add(new String(bytes, StandardCharsets.UTF_8));
            }
            return operation(beginMicros, texts);
        };
    }
}
