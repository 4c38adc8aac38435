package io.embeddedcluster.internal.judge.recording;

import io.embeddedcluster.internal.judge.operation.Fetched;
import io.embeddedcluster.internal.judge.operation.PartitionId;
import io.embeddedcluster.internal.judge.operation.Sender;
import java.util.HashMap;
import java.util.Map;

/** The offsets at which consumers wait for records. A consumer that waits fetches again and again, and a history needs only its first fetch. */
final class Positions {

    /** With more connections and partitions, the history has some empty fetches twice. */
    private static final int LIMIT = 100_000;

    private final Map<Reader, Long> offsets = new HashMap<>();

    /** {@return whether the consumer gets records, or has moved since its last fetch} */
    boolean isNews(Fetched fetch) {
        if (offsets.size() == LIMIT) {
            offsets.clear();
        }
        Long before = offsets.put(new Reader(fetch.call().sender(), fetch.partition()), fetch.endOffset());
        return fetch.hasRecords() || before == null || before != fetch.offset();
    }

    /** A consumer asks where the log begins or ends. Its next fetch shows where it goes on, even if it has been there before. */
    void forget(Sender sender) {
        offsets.keySet().removeIf(reader -> reader.sender().equals(sender));
    }

    private record Reader(Sender sender, PartitionId partition) {}
}
