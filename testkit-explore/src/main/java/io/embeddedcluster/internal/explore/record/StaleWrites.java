package io.embeddedcluster.internal.explore.record;

import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.RequestSubject;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.moment.MomentNames;
import io.embeddedcluster.internal.moment.Occurrence;
import io.embeddedcluster.world.Instance;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds lost updates: a client reads a key, another client writes it, and the first client then replaces it without a new read. A client is
 * an instance, or else one connection.
 *
 * <p>Threading: one thread at a time.
 */
final class StaleWrites {

    private static final int MOST_REQUESTS = 10_000;

    private record Key(ClusterParts member, RequestSubject subject) {}

    /** @param overtaker the last write of another client since the read */
    private record Read(String api, Optional<String> overtaker) {}

    private final Map<Key, Map<String, Read>> reads = new HashMap<>();
    private final Map<FindingName, String> stories = new LinkedHashMap<>();

    /** The subjects of other writes, such as a script or a WATCH, which can protect an update. */
    private final Set<Key> guarded = new HashSet<>();

    private long requestCount;

    /** Takes a request that a server has handled. A deletion counts also if it finds nothing, because it declares the value to be outdated. */
    void add(Occurrence handled) {
        EdgeRequest request = handled.request();
        String client = handled.instance().map(Instance::name).orElse(request.peer());
        for (RequestSubject subject : handled.subjects()) {
            Key key = new Key(handled.member(), subject);
            if (++requestCount > MOST_REQUESTS || guarded.contains(key)) {
                continue;
            }
            Map<String, Read> readers = reads.computeIfAbsent(key, first -> new HashMap<>());
            if (handled.role() == RequestRole.READS) {
                readers.put(client, new Read(request.api(), Optional.empty()));
            } else if (handled.member().traffic().replacesValue(request)) {
                Optional.ofNullable(readers.remove(client))
                        .filter(any -> !request.isInVain())
                        .ifPresent(read -> note(read, request.api(), subject));
                readers.replaceAll((reader, read) -> new Read(read.api(), Optional.of(request.api())));
            } else {
                guarded.add(key);
            }
        }
    }

    private void note(Read read, String write, RequestSubject subject) {
        read.overtaker()
                .ifPresent(other -> stories.putIfAbsent(
                        FindingName.of(FindingName.STALE_WRITE, subject.name()),
                        other + " of " + subject.kind() + " " + MomentNames.readable(subject.name())
                                + " came between the " + read.api() + " and the " + write + " of another client"));
    }

    /** {@return the story of the first lost update of each kind of subject} */
    Map<FindingName, String> stories() {
        return new LinkedHashMap<>(stories);
    }
}
