package io.embeddedcluster.internal.fault.kafka;

import io.embeddedcluster.fault.Event;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.kafka.FaultsAtEvent;
import io.embeddedcluster.fault.kafka.Reaction;
import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.internal.engine.Engine;
import io.embeddedcluster.internal.engine.InjectedFault;
import io.embeddedcluster.internal.fault.ActiveFaults;
import io.embeddedcluster.internal.fault.EventWatch;
import io.embeddedcluster.internal.journal.FaultStep;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Runs an action of the test when an event happens.
 *
 * @param faultsAt makes the argument of the action from the journal entry of the event
 */
record EventReaction(Engine engine, ActiveFaults active, Event event, Function<JournalEntry, FaultsAtEvent> faultsAt)
        implements Reaction {

    @Override
    public Fault then(Consumer<FaultsAtEvent> action) {
        return react("once when " + event, 1, action);
    }

    @Override
    public Fault thenEachTime(Consumer<FaultsAtEvent> action) {
        return react("each time when " + event, Long.MAX_VALUE, action);
    }

    private Fault react(String description, long most, Consumer<FaultsAtEvent> action) {
        Objects.requireNonNull(action, "action");
        engine.requireOpen();
        AtomicLong firedCount = new AtomicLong();
        Runnable end = EventWatch.begin(engine, event, entry -> {
            if (firedCount.get() < most) {
                firedCount.incrementAndGet();
                act(description, action, faultsAt.apply(entry));
            }
        });
        return active.add(description, FaultStep.Effect.PLAN, InjectedFault.of(firedCount::get, end));
    }

    private static void act(String description, Consumer<FaultsAtEvent> action, FaultsAtEvent faults) {
        try {
            action.accept(faults);
        } catch (RuntimeException | AssertionError problem) {
            throw new IllegalStateException("what the test does " + description + " has failed: " + problem, problem);
        }
    }
}
