package io.embeddedcluster.internal.judge.delivery;

import io.embeddedcluster.internal.judge.operation.Produced;
import io.embeddedcluster.internal.kafka.record.LogRecord;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Finds the topic outside of a check to which the value of a record has gone on, such as a dead-letter topic. */
final class Forwards {

    private final Evidence evidence;

    /** The last acknowledged write of each value. Only a failed check needs it. */
    private @Nullable Map<ByteBuffer, Produced> byValue;

    Forwards(Evidence evidence) {
        this.evidence = evidence;
    }

    /** {@return the end of a reason; empty if the history has no later write of this value to another topic} */
    String of(InputRecord record) {
        if (byValue == null) {
            byValue = index();
        }
        Map<ByteBuffer, Produced> writes = byValue;
        long writtenMicros = evidence.writeAt(record.log(), record.offset())
                .map(write -> write.call().beginMicros())
                .orElse(0L);
        return record.log().batch(record.batchIndex()).records().stream()
                .filter(stored -> stored.offset() == record.offset())
                .findFirst()
                .map(LogRecord::value)
                .map(writes::get)
                .filter(write -> write.call().beginMicros() > writtenMicros)
                .map(write -> "; producer " + write.call().client() + " wrote the same value to " + write.partition()
                        + " " + Story.at(write.call()))
                .orElse("");
    }

    private Map<ByteBuffer, Produced> index() {
        Map<ByteBuffer, Produced> writes = new HashMap<>();
        evidence.all(Produced.class)
                .filter(write ->
                        write.call().isOk() && evidence.log(write.partition()).isEmpty())
                .forEach(write -> write.batch().records().stream()
                        .map(LogRecord::value)
                        .filter(Objects::nonNull)
                        .forEach(value -> writes.put(value, write)));
        return writes;
    }
}
