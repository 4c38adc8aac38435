package io.embeddedcluster.internal.fault;

import io.embeddedcluster.fault.Event;
import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.internal.engine.Engine;
import io.embeddedcluster.internal.engine.NodeCapability;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/** Looks for an event in the new entries of the journal. Threading: a thread of the testkit. */
public final class EventWatch implements Runnable {

    private static final Duration PAUSE = Duration.ofMillis(1);

    private final Engine engine;
    private final Event event;
    private final Consumer<JournalEntry> happened;
    private long next;

    private EventWatch(Engine engine, Event event, Consumer<JournalEntry> happened) {
        this.engine = engine;
        this.event = Objects.requireNonNull(event, "event");
        this.happened = happened;
        List<JournalEntry> last = engine.journal().last(1);
        next = last.isEmpty() ? 0 : last.get(0).sequence() + 1;
    }

    /**
     * Reports each event of this kind from now on.
     *
     * @param happened called on a thread of the testkit; if it throws an exception, the watch ends, and the test fails when the cluster is
     *     closed
     * @return a function that ends the watch; {@code happened} may call it, too
     * @throws UnsupportedOperationException if the engine does not report events
     */
    public static Runnable begin(Engine engine, Event event, Consumer<JournalEntry> happened) {
        engine.require(NodeCapability.EVENTS, "a fault at the event " + event);
        return engine.repeat("event-watch", PAUSE, new EventWatch(engine, event, happened));
    }

    @Override
    public void run() {
        for (JournalEntry entry : engine.journal().since(next)) {
            next = entry.sequence() + 1;
            if (event.matches().test(entry)) {
                happened.accept(entry);
            }
        }
    }
}
