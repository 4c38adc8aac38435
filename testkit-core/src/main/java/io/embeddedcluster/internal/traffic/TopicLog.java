package io.embeddedcluster.internal.traffic;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The records that the leaders of a topic have at the end of a traffic. Threading: one thread. */
public final class TopicLog {

    /**
     * The offsets that a partition has.
     *
     * @param endOffset exclusive
     */
    public record Range(long startOffset, long endOffset) {}

    private static final Range EMPTY = new Range(0, 0);

    private final Numbering numbering;
    private final Map<Integer, Range> ranges;
    private final Map<Integer, List<Position>> positions = new HashMap<>();
    private final Set<Position> taken = new HashSet<>();

    /** Begins without records. The key of a range is its partition. */
    public TopicLog(Numbering numbering, Map<Integer, Range> ranges) {
        this.numbering = numbering;
        this.ranges = Map.copyOf(ranges);
    }

    /** Adds a record of any producer. */
    public void add(@Nullable String value, Position position) {
        taken.add(position);
        numbering
                .numberOf(value)
                .ifPresent(number -> positions
                        .computeIfAbsent(number, first -> new ArrayList<>(1))
                        .add(position));
    }

    List<Position> positionsOf(int number) {
        return positions.getOrDefault(number, List.of());
    }

    /** {@return whether retention or an administrator has deleted an offset} */
    boolean hasDeleted(Position position) {
        return position.offset() >= 0
                && position.offset()
                        < ranges.getOrDefault(position.partition(), EMPTY).startOffset();
    }

    /** Compaction leaves an offset empty. After a truncation, the offset lies beyond the end or has another record. */
    boolean hasCompacted(Position position) {
        Range range = ranges.getOrDefault(position.partition(), EMPTY);
        return position.offset() >= range.startOffset()
                && position.offset() < range.endOffset()
                && !taken.contains(position);
    }
}
