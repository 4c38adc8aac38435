package io.embeddedcluster.internal.judge.recording;

import io.embeddedcluster.internal.kafka.record.RecordBatch;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds the first and the last batch in several buffers, which may end within a batch. It copies only headers, to keep a fetch fast. */
final class BatchHeaders {

    private final ByteBuffer[] parts;
    private int part;
    private long partStart;
    private long firstOffset;
    private @Nullable RecordBatch last;

    BatchHeaders(ByteBuffer... parts) {
        this.parts = parts;
        long position = 0;
        for (ByteBuffer header = headerAt(0); header != null; header = headerAt(position)) {
            int length = header.getInt(RecordBatch.LENGTH_AT);
            if (length < RecordBatch.HEADER_BYTES - RecordBatch.LEADER_EPOCH_AT) {
                return; // a fault has damaged the log
            }
            last = new RecordBatch(header);
            firstOffset = position == 0 ? last.baseOffset() : firstOffset;
            position += RecordBatch.LEADER_EPOCH_AT + (long) length;
        }
    }

    /** {@return a copy of the header at this position, which is not before the last one; null after the end} */
    private @Nullable ByteBuffer headerAt(long position) {
        while (part < parts.length && position >= partStart + parts[part].remaining()) {
            partStart += parts[part++].remaining();
        }
        ByteBuffer header = ByteBuffer.allocate(RecordBatch.HEADER_BYTES);
        int skipped = (int) (position - partStart);
        for (int i = part; i < parts.length && header.hasRemaining(); i++) {
            int count = Math.min(header.remaining(), parts[i].remaining() - skipped);
            header.put(parts[i].slice(parts[i].position() + skipped, count));
            skipped = 0;
        }
        return header.hasRemaining() ? null : header.flip();
    }

    /** {@return the base offset of the first batch, if there is a {@link #last} batch} */
    long firstOffset() {
        return firstOffset;
    }

    /** {@return the header of the last batch; empty if not even the first header can be read} */
    Optional<RecordBatch> last() {
        return Optional.ofNullable(last);
    }
}
