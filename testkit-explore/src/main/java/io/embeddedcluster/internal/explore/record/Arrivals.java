package io.embeddedcluster.internal.explore.record;

import io.embeddedcluster.internal.edge.EdgeRequest;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Knows when the open requests have reached their servers. A server that has several open requests of one kind on a connection shows the same object on
 * both sides of a request. Another server may make a new object for the second side, and then means the last request of this kind.
 *
 * <p>Threading: one thread at a time.
 */
final class Arrivals {

    private static final int MOST_REQUESTS = 10_000;

    private final IdentityHashMap<EdgeRequest, Long> nanos = new IdentityHashMap<>();
    private final Map<String, EdgeRequest> lastOfKind = new HashMap<>();

    /** @param nowNanos as {@link System#nanoTime} has it */
    void begin(EdgeRequest request, long nowNanos) {
        if (nanos.size() < MOST_REQUESTS && lastOfKind.size() < MOST_REQUESTS) {
            nanos.put(request, nowNanos);
            lastOfKind.put(kind(request), request);
        }
    }

    /** {@return when a request that has ended had arrived; empty if it is not known} */
    Optional<Long> end(EdgeRequest request) {
        EdgeRequest open = nanos.containsKey(request) ? request : lastOfKind.getOrDefault(kind(request), request);
        return Optional.ofNullable(nanos.remove(open));
    }

    private static String kind(EdgeRequest request) {
        return request.peer() + " " + request.api();
    }
}
