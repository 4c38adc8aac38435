package io.embeddedcluster.internal.fault;

import io.embeddedcluster.fault.Event;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.RequestLog;
import io.embeddedcluster.fault.SeenRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Keeps the reported requests. Threading: any thread. */
final class RecordedRequests {

    static final int CAPACITY = 100_000;

    private final List<SeenRequest> requests = new ArrayList<>();
    private boolean isComplete = true;

    synchronized void add(SeenRequest request) {
        isComplete = requests.size() < CAPACITY;
        if (isComplete) {
            requests.add(request);
        }
    }

    /** A part of the requests would let a test pass that asserts the absence of a request. */
    synchronized List<SeenRequest> all() {
        if (!isComplete) {
            throw new IllegalStateException("the log has more than " + CAPACITY
                    + " requests (expected: a narrower choice, such as one topic, or a log that closes earlier)");
        }
        return List.copyOf(requests);
    }

    /** {@return a log of these requests; it grows as long as the fault is active} */
    RequestLog during(Fault watch) {
        return new RequestLog() {
            @Override
            public List<SeenRequest> requests() {
                return all();
            }

            @Override
            public String description() {
                return watch.description();
            }

            @Override
            public long timesFired() {
                return watch.timesFired();
            }

            @Override
            public Fault mayNotFire() {
                return this;
            }

            @Override
            public boolean isActive() {
                return watch.isActive();
            }

            @Override
            public Fault until(Event event) {
                Fault unusedWatch = watch.until(event);
                return this;
            }

            @Override
            public Fault lastFor(Duration time) {
                Fault unusedWatch = watch.lastFor(time);
                return this;
            }

            @Override
            public void close() {
                watch.close();
            }

            @Override
            public String toString() {
                return watch.toString();
            }
        };
    }
}
