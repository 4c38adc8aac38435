package io.embeddedcluster.internal.engine;

import java.util.Optional;
import java.util.function.LongSupplier;

/** A fault that an engine has injected into a cluster. Threading: any thread but an event loop. */
public interface InjectedFault {

    /** {@return how often the fault has fired so far} */
    long timesFired();

    /** {@return whether the test has reached the fault} Chance may still have kept the fault from firing. */
    default boolean wasReached() {
        return timesFired() > 0;
    }

    /** {@return sentences that say why the test has not reached the fault; empty if the fault does not know} */
    default Optional<String> whyNotReached() {
        return Optional.empty();
    }

    /** {@return whether the fault has stopped because it cannot act; {@link #end} then fails with the reason} */
    default boolean hasGivenUp() {
        return false;
    }

    /** Removes the fault. */
    void end();

    /** Returns a fault that consists of these two functions. */
    static InjectedFault of(LongSupplier timesFired, Runnable end) {
        return new InjectedFault() {
            @Override
            public long timesFired() {
                return timesFired.getAsLong();
            }

            @Override
            public void end() {
                end.run();
            }
        };
    }
}
