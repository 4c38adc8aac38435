package io.embeddedcluster.internal.caller;

import io.embeddedcluster.internal.edge.EdgeRequest;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;

/** Keeps a fact about each request until its answer comes. Threading: under the lock of its owner. */
final class Unanswered<T> {

    /** Some requests get no answer. */
    private static final int MOST_REQUESTS = 10_000;

    private final IdentityHashMap<EdgeRequest, T> byRequest = new IdentityHashMap<>();
    private final Map<String, T> lastByPeer = new HashMap<>();

    void put(EdgeRequest request, T fact) {
        if (byRequest.size() == MOST_REQUESTS) {
            byRequest.clear();
        }
        byRequest.put(request, fact);
        lastByPeer.put(request.peer() + request.api(), fact);
    }

    /** A server can answer with a copy of the request. The copy gets the fact of the last such request on its connection. */
    Optional<T> take(EdgeRequest request) {
        return Optional.ofNullable(byRequest.remove(request))
                .or(() -> Optional.ofNullable(lastByPeer.get(request.peer() + request.api())));
    }
}
