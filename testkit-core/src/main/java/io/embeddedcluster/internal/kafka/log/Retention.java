package io.embeddedcluster.internal.kafka.log;

import java.util.List;

/**
 * Decides which old segments are deleted, by {@code cleanup.policy=delete}.
 *
 * <p>Only whole segments are deleted, the oldest first, and no segment that reaches beyond the high watermark. The active segment is
 * deleted too if all its records are old enough. Records without a timestamp do not age.
 *
 * @param isOn whether {@code cleanup.policy} includes {@code delete}
 * @param millis {@code retention.ms}; negative for unlimited
 * @param bytes {@code retention.bytes}; negative for unlimited
 * @spec https://kafka.apache.org/documentation/#topicconfigs_retention.ms Apache Kafka: retention.ms
 */
public record Retention(boolean isOn, long millis, long bytes) {

    // Reference kafka#logs-and-memory: On our brokers, records without a timestamp never expire. Kafka deletes them by
    // the age of their file.
    /**
     * Returns how many segments must be deleted.
     *
     * @param segments all segments of a log, the oldest first
     * @param highWatermark exclusive end of the committed records
     * @param nowMillis wall-clock time
     */
    int countToDelete(List<SegmentView> segments, long highWatermark, long nowMillis) {
        long excessBytes = segments.stream().mapToLong(SegmentView::sizeBytes).sum() - bytes;
        int count = 0;
        for (SegmentView segment : segments) {
            boolean isTooMuch = bytes >= 0 && excessBytes >= segment.sizeBytes();
            boolean isTooOld =
                    millis >= 0 && segment.maxTimestamp() >= 0 && nowMillis - segment.maxTimestamp() > millis;
            boolean mayGo = isOn && segment.sizeBytes() > 0 && segment.endOffset() <= highWatermark;
            if (!mayGo || !(isTooMuch || isTooOld)) {
                break;
            }
            excessBytes -= segment.sizeBytes();
            count++;
        }
        return count;
    }
}
