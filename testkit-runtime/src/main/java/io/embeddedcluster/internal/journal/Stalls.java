package io.embeddedcluster.internal.journal;

import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Remembers when the clock of a cluster stood still, so that a time of one cluster can be converted to the time of another one.
 *
 * <p>Threading: any thread.
 */
public final class Stalls {

    /** Times before the oldest stall that is kept are converted as if the clock had not stood still. */
    private static final int CAPACITY = 10_000;

    /** The time of the system at which the clock went on, by cluster time; and the same the other way round. */
    private final NavigableMap<Long, Long> systemNanos = new TreeMap<>();

    private final NavigableMap<Long, Long> clusterNanos = new TreeMap<>();

    /** Begins with the time of the system at which cluster time is 0. */
    public Stalls(long startSystemNanos) {
        add(0, startSystemNanos);
    }

    /** Records that the clock goes on. */
    public synchronized void add(long ofCluster, long ofSystem) {
        if (systemNanos.size() == CAPACITY) {
            systemNanos.pollFirstEntry();
            clusterNanos.pollFirstEntry();
        }
        systemNanos.put(ofCluster, ofSystem);
        clusterNanos.put(ofSystem, ofCluster);
    }

    synchronized long systemNanosAt(long ofCluster) {
        return convert(systemNanos, ofCluster);
    }

    synchronized long clusterNanosAt(long ofSystem) {
        Map.Entry<Long, Long> next = clusterNanos.higherEntry(ofSystem);
        return Math.min(convert(clusterNanos, ofSystem), next == null ? Long.MAX_VALUE : next.getValue());
    }

    private static long convert(NavigableMap<Long, Long> points, long nanos) {
        Map.Entry<Long, Long> point = Objects.requireNonNullElse(points.floorEntry(nanos), points.firstEntry());
        return point.getValue() + nanos - point.getKey();
    }
}
