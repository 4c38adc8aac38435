package io.embeddedcluster.internal.fault;

import io.embeddedcluster.fault.Event;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.engine.Capability;
import io.embeddedcluster.internal.engine.Engine;
import io.embeddedcluster.internal.engine.InjectedFault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The active faults of one cluster. Threading: any thread but an event loop. */
public final class ActiveFaults {

    private static final Logger LOGGER = LoggerFactory.getLogger(Fault.class);

    private final Engine engine;
    private final List<ActiveFault> active = new ArrayList<>();

    /** Begins without faults. */
    public ActiveFaults(Engine engine) {
        this.engine = engine;
    }

    /**
     * Checks, before a fault begins, that the engine supports it.
     *
     * @throws IllegalStateException if the cluster is closed
     * @throws UnsupportedOperationException if the engine lacks the capability
     */
    public void require(Capability capability, String description) {
        engine.requireOpen(capability, description);
    }

    /**
     * Adds a fault that has begun already.
     *
     * @param injected what the engine does; it is ended only once
     */
    public Fault add(String description, InjectedFault injected) {
        return add(new ActiveFault(description, injected, true));
    }

    /** As {@link #add}, but {@link #all} leaves the fault out. */
    public Fault addUnlisted(String description, InjectedFault injected) {
        return add(new ActiveFault(description, injected, false));
    }

    private Fault add(ActiveFault fault) {
        synchronized (active) {
            active.add(fault);
        }
        engine.record("fault", fault.description);
        return fault;
    }

    /** {@return all active faults, oldest first} */
    public List<Fault> all() {
        synchronized (active) {
            return active.stream()
                    .filter(fault -> fault.isListed)
                    .map(Fault.class::cast)
                    .toList();
        }
    }

    private final class ActiveFault implements Fault {

        private final String description;
        private final InjectedFault injected;
        private final boolean isListed;
        /** Each function stops the wait for an event or a time that would end this fault. */
        private final List<Runnable> waits = new CopyOnWriteArrayList<>();

        ActiveFault(String description, InjectedFault injected, boolean isListed) {
            this.description = description;
            this.injected = injected;
            this.isListed = isListed;
        }

        @Override
        public String description() {
            return description;
        }

        @Override
        public long timesFired() {
            return injected.timesFired();
        }

        @Override
        public boolean isActive() {
            synchronized (active) {
                return active.contains(this) && !injected.hasGivenUp();
            }
        }

        @Override
        public Fault until(Event event) {
            return endedBy(EventWatch.begin(engine, event, entry -> close()));
        }

        @Override
        public Fault closeAfter(Duration time) {
            Durations.requirePositive("time", time);
            return endedBy(engine.repeat("fault", time, this::close));
        }

        private Fault endedBy(Runnable wait) {
            waits.add(wait);
            if (!isActive()) {
                wait.run(); // the fault has ended already
            }
            return this;
        }

        @Override
        public void close() {
            synchronized (active) {
                if (!active.remove(this)) {
                    return;
                }
            }
            waits.forEach(Runnable::run);
            injected.end();
            long count = timesFired();
            engine.record("heal", description + " fired=" + count);
            if (count == 0) {
                LOGGER.warn("a fault has ended, but it never fired: {}", description);
            }
        }

        @Override
        public String toString() {
            return description + " (fired " + timesFired() + " times)";
        }
    }
}
