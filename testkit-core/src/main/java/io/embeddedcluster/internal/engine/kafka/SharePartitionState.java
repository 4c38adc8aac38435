package io.embeddedcluster.internal.engine.kafka;

import io.embeddedcluster.EngineCapability;
import java.util.List;
import java.util.Optional;

/**
 * The progress of a share group in one partition.
 *
 * @param startOffset the group has finished all earlier records; {@link #UNKNOWN} before the first fetch, or if no broker can report it
 * @param lag the number of offsets that the group has not finished; {@link #UNKNOWN} if no broker can report it
 * @param ranges the records from the start offset on that the group has got, sorted; empty without {@link EngineCapability#SHARE_LOCKS}
 */
public record SharePartitionState(String topic, int partition, long startOffset, long lag, List<Range> ranges) {
    /** Stands for an unknown number. */
    public static final long UNKNOWN = -1;

    /** Copies the list. */
    public SharePartitionState {
        ranges = List.copyOf(ranges);
    }

    /**
     * Records with the same state.
     *
     * @param lastOffset inclusive
     * @param isFinished whether they are accepted or archived
     * @param holder the id of the member that has their lock; empty if no member has
     */
    public record Range(long firstOffset, long lastOffset, int deliveryCount, boolean isFinished, String holder) {}

    /** {@return the range with this offset} */
    public Optional<Range> rangeOf(long offset) {
        return ranges.stream()
                .filter(range -> range.firstOffset() <= offset && offset <= range.lastOffset())
                .findFirst();
    }

    /** {@return whether the group never gets this record again} */
    public boolean isFinished(long offset) {
        return offset < startOffset || rangeOf(offset).filter(Range::isFinished).isPresent();
    }
}
