package io.embeddedcluster.redis.internal.recording;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.history.RecordText;
import io.embeddedcluster.internal.queue.QueueLog;
import io.embeddedcluster.redis.internal.wire.Bytes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The lists and streams that clients of any server have used as queues since the history began. Threading: any thread. */
public final class QueueRecording {

    /**
     * The number of unfinished jobs that the testkit tracks while it records the requests of clients. A job is an
     * element that {@code LMOVE} has moved from a queue to a processing list. With more jobs, the testkit forgets which
     * queue the oldest job came from, and does not record the acknowledgement of this job.
     */
    @Limit("Redis")
    private static final int MOST_MOVED = 100_000;

    /** Where a queue is. */
    public record Place(int database, Bytes key) {

        /** {@return the name by which a test knows the queue} */
        String name() {
            return RecordText.of(key.toBuffer()) + (database == 0 ? "" : " in database " + database);
        }
    }

    private final QueueLog log;
    private final Map<String, Place> places = new TreeMap<>();

    /** The queue from which each element was moved, by its present list and its id. */
    private final Map<List<String>, String> origins = new LinkedHashMap<>();

    QueueRecording(QueueLog log) {
        this.log = log;
    }

    /** {@return the events} */
    public QueueLog log() {
        return log;
    }

    /** {@return whether the queue is new} */
    synchronized boolean add(Place place) {
        return places.putIfAbsent(place.name(), place) == null;
    }

    /** {@return the names of all queues} */
    public synchronized Set<String> names() {
        return new TreeSet<>(places.keySet());
    }

    /** {@return the key of a queue; empty if no client has used it} */
    public synchronized Optional<Place> place(String name) {
        return Optional.ofNullable(places.get(name));
    }

    synchronized void moved(String id, String from, String to) {
        origins.put(List.of(to, id), from);
        if (origins.size() > MOST_MOVED) {
            origins.remove(origins.keySet().iterator().next());
        }
    }

    /** {@return the queue from which an element had come, which has now left its list} */
    synchronized Optional<String> takeOrigin(String list, String id) {
        return Optional.ofNullable(origins.remove(List.of(list, id)));
    }

    /** Forgets all queues and events. */
    public synchronized void clear() {
        log.clear();
        places.clear();
        origins.clear();
    }
}
