package io.embeddedcluster.fault.kafka;

import io.embeddedcluster.fault.Fault;
import java.util.function.Consumer;

/**
 * Runs code of your test, such as the injection of a fault, as soon as an event happens; you select the event with
 * {@code faults().when(event)}. Made by {@link Faults#when}. Threading: as {@link Faults}.
 */
public interface Reaction {

    /**
     * Runs an action the next time that the event happens, and only once.
     *
     * @param action runs on a thread of the testkit; an exception that it throws fails the test when the cluster is closed
     * @return waits for the event until it is closed, and counts the event; faults that the action injected stay in force
     */
    Fault then(Consumer<FaultsAtEvent> action);

    /** Runs an action each time that the event happens. Otherwise as {@link #then}. */
    Fault thenEachTime(Consumer<FaultsAtEvent> action);
}
