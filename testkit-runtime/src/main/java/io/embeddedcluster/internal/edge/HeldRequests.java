package io.embeddedcluster.internal.edge;

import java.util.ArrayList;
import java.util.List;

/** Requests that wait until a fault is removed. Threading: any thread. */
public final class HeldRequests {

    private final List<Runnable> waiting = new ArrayList<>();
    private final Runnable whenAbandoned;
    private boolean isOver;

    /** Holds requests, whether their clients still wait or not. */
    public HeldRequests() {
        this(() -> {});
    }

    /** @param whenAbandoned runs on an event loop at each {@link #abandon} */
    public HeldRequests(Runnable whenAbandoned) {
        this.whenAbandoned = whenAbandoned;
    }

    /** Reports that the connection of a held request or response has ended. Not every server reports this. */
    public void abandon() {
        whenAbandoned.run();
    }

    /** Holds a request back. {@code resume} continues it: it runs once, on any thread. If the fault is removed already, it runs at once. */
    public void hold(Runnable resume) {
        synchronized (this) {
            if (!isOver) {
                waiting.add(resume);
                return;
            }
        }
        resume.run();
    }

    /** Continues all waiting requests. Later requests do not wait. */
    public void release() {
        List<Runnable> released;
        synchronized (this) {
            isOver = true;
            released = List.copyOf(waiting);
            waiting.clear();
        }
        released.forEach(Runnable::run);
    }
}
