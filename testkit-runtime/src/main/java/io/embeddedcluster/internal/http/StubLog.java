package io.embeddedcluster.internal.http;

import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.catalog.StoredValues;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The requests of the application to one stub in one run. Threading: any thread. */
final class StubLog {

    private final StoredValues writes = new StoredValues();
    private boolean hasRequests;
    private Optional<String> unreadReason = Optional.empty();

    /** The stub gets a request. A read leaves nothing behind. */
    synchronized void add(HttpCall call) {
        hasRequests = true;
        if (!call.isSafe()) {
            writes.add(call.endpoint(), Stream.of(call.value()));
        }
    }

    synchronized void addUnread(String reason) {
        unreadReason = unreadReason.or(() -> Optional.of(reason));
    }

    synchronized boolean hasRequests() {
        return hasRequests;
    }

    synchronized Optional<Map<Place, List<String>>> writes() {
        return writes.result();
    }

    synchronized Optional<String> unreadReason() {
        return unreadReason;
    }
}
