package io.embeddedcluster.internal.host.live;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Tells the ports that lead to a node whether the node refuses new connections. Threading: any thread. */
public final class Refusal {

    private final List<Consumer<Boolean>> watchers = new ArrayList<>();
    private boolean refuses;

    Refusal() {}

    /**
     * Calls a watcher now and after each change. The watcher must not block.
     *
     * @return a function that removes the watcher
     */
    public synchronized Runnable watch(Consumer<Boolean> watcher) {
        watchers.add(watcher);
        watcher.accept(refuses);
        return () -> remove(watcher);
    }

    private synchronized void remove(Consumer<Boolean> watcher) {
        watchers.remove(watcher);
    }

    synchronized void set(boolean refusesNow) {
        refuses = refusesNow;
        watchers.forEach(watcher -> watcher.accept(refusesNow));
    }
}
