package io.embeddedcluster.parity.fuzz;

import static org.awaitility.Awaitility.await;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.utils.Utils;

/** Reads everything in the log of a partition, including the markers of transactions. */
final class LogReader implements Closeable {

    /** The last version that identifies topics by name. */
    private static final int VERSION = 12;

    private final FuzzedServer server;
    private final TopicPartition partition;

    LogReader(String address, TopicPartition partition) {
        server = new FuzzedServer(address);
        this.partition = partition;
    }

    /** {@return a line for each record and marker from this offset on; the line begins with the offset} */
    List<String> from(long offset) throws IOException {
        List<String> lines = new ArrayList<>();
        long next = offset;
        for (Chunk chunk = read(next); chunk.nextOffset() > next; chunk = read(next)) {
            lines.addAll(chunk.lines());
            next = chunk.nextOffset();
        }
        return lines;
    }

    void awaitEnd(long offset) {
        await().atMost(Duration.ofSeconds(60))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(2))
                .until(() -> highWatermark(), end -> end == offset);
    }

    private long highWatermark() throws IOException {
        return ((Number) ask(0).get("high_watermark")).longValue();
    }

    private Chunk read(long offset) throws IOException {
        Object records = ask(offset).get("records");
        return records instanceof Chunk chunk ? chunk : new Chunk(List.of(), offset);
    }

    private Map<String, Object> ask(long offset) throws IOException {
        Map<String, Object> request = FuzzedFetch.ofAll(partition, offset);
        Map<String, Object> topic = FuzzedApi.each(server.ask(1, new Reading(), VERSION, request), "responses")
                .get(0);
        return FuzzedApi.each(topic, "partitions").get(0);
    }

    @Override
    public void close() throws IOException {
        server.close();
    }

    /** The lines from one answer, and the offset to read next. */
    private record Chunk(List<String> lines, long nextOffset) {}

    /** Reads the records in the answer to a Fetch request. */
    private static final class Reading extends FuzzedApi {

        Reading() {
            super(ApiKeys.FETCH);
        }

        @Override
        Object describe(MemoryRecords records) {
            List<String> lines = new ArrayList<>();
            long nextOffset = -1;
            for (MutableRecordBatch batch : records.batches()) {
                for (Record record : batch) {
                    String content = batch.isControlBatch()
                            ? ControlRecordType.parse(record.key()).toString()
                            : Utils.utf8(record.key()) + "=" + brief(record);
                    lines.add(record.offset() + " " + content);
                }
                nextOffset = batch.nextOffset();
            }
            return new Chunk(lines, nextOffset);
        }

        private static String brief(Record record) {
            String value = record.hasValue() ? Utils.utf8(record.value()) : "null";
            return value.substring(0, Math.min(value.length(), 20));
        }
    }
}
