package io.embeddedcluster.internal.delivery;

import io.embeddedcluster.internal.kafka.record.LogRecord;
import io.embeddedcluster.internal.operation.Call;
import io.embeddedcluster.internal.operation.PartitionId;
import io.embeddedcluster.internal.operation.RecordText;
import io.embeddedcluster.internal.operation.SentBatch;
import java.util.List;

/**
 * What a finding says, and what it is about.
 *
 * @param subject the partition, or else the group
 * @param group the group; empty if there is none
 */
record Story(String text, String subject, String group, String client, long beginMicros, long endMicros) {

    private static final long MICROS_PER_MILLI = 1_000;

    /** {@return a story about a partition, from the first to the last of two requests} */
    static Story of(PartitionId partition, Call one, Call other, String text) {
        return new Story(
                text,
                partition.toString(),
                "",
                other.client(),
                Math.min(one.beginMicros(), other.beginMicros()),
                Math.max(one.lastMicros(), other.lastMicros()));
    }

    Story inGroup(String id) {
        return new Story(text, subject, id, client, beginMicros, endMicros);
    }

    /** {@return the time of the answer, or else of the request, as the journal shows times} */
    static String at(Call call) {
        return "at " + call.lastMicros() / MICROS_PER_MILLI + " ms";
    }

    /** @param end exclusive */
    static String offsets(long first, long end) {
        return end - first == 1 ? "offset " + first : "offsets " + first + " to " + (end - 1);
    }

    /** {@return a record as its value, or as its key and value} */
    static String of(LogRecord record) {
        String value = RecordText.quoted(RecordText.of(record.value()));
        return record.key() == null ? value : RecordText.quoted(RecordText.of(record.key())) + "=" + value;
    }

    /** {@return a batch as its first record, if the history has kept it} */
    static String of(SentBatch batch) {
        List<LogRecord> records = batch.records();
        if (records.isEmpty()) {
            return batch.recordCount() == 1 ? "a record" : "a batch of " + batch.recordCount() + " records";
        }
        return records.size() == 1
                ? of(records.get(0))
                : "a batch of " + records.size() + " records that begins with " + of(records.get(0));
    }
}
