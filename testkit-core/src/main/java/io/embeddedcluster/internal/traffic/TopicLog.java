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

    private final Numbering numbering;
    private final Map<Integer, Long> endOffsets;
    private final Map<Integer, List<Position>> positions = new HashMap<>();
    private final Set<Position> taken = new HashSet<>();

    /**
     * Begins without records.
     *
     * @param endOffsets the exclusive end of each partition
     */
    public TopicLog(Numbering numbering, Map<Integer, Long> endOffsets) {
        this.numbering = numbering;
        this.endOffsets = Map.copyOf(endOffsets);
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

    /** Retention and compaction leave an offset empty. After a truncation, the offset lies beyond the end or has another record. */
    boolean hasCleanedUp(Position position) {
        return position.offset() >= 0
                && position.offset() < endOffsets.getOrDefault(position.partition(), 0L)
                && !taken.contains(position);
    }
}
