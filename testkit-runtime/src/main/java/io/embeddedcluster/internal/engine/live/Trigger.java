package io.embeddedcluster.internal.engine.live;

import io.embeddedcluster.internal.engine.Firing;
import io.embeddedcluster.internal.engine.InjectedFault;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Counts the matches of a fault, and decides at which of them the fault fires. Threading: any thread. */
public final class Trigger {

    private final Firing firing;
    private final RandomGenerator random;
    private long matchedCount;
    private long firedCount;

    /** Makes a trigger with random numbers that only this fault uses. */
    public Trigger(Firing firing, RandomGenerator random) {
        this.firing = firing;
        this.random = random;
    }

    /**
     * Counts one more match.
     *
     * @return whether the fault fires at this match
     */
    public synchronized boolean fires() {
        matchedCount++;
        boolean isDue = matchedCount >= firing.first() && firedCount < firing.count();
        if (!isDue || (firing.probability() < 1 && random.nextDouble() >= firing.probability())) {
            return false;
        }
        firedCount++;
        return true;
    }

    /** {@return the fault that fires as this trigger decides} */
    public InjectedFault fault(Runnable end) {
        return new InjectedFault() {
            @Override
            public long timesFired() {
                return firedCount();
            }

            @Override
            public boolean wasReached() {
                return Trigger.this.wasReached();
            }

            @Override
            public Optional<String> whyNotReached() {
                return Trigger.this.whyNotReached();
            }

            @Override
            public void end() {
                end.run();
            }
        };
    }

    /** As {@link InjectedFault#wasReached}. */
    public synchronized boolean wasReached() {
        return matchedCount >= firing.first();
    }

    /** As {@link InjectedFault#whyNotReached}. */
    public synchronized Optional<String> whyNotReached() {
        return matchedCount == 0
                ? Optional.empty()
                : Optional.of("It has counted only " + matchedCount + " of " + firing.first() + " calls.");
    }

    /** {@return how often the fault has fired so far} */
    public synchronized long firedCount() {
        return firedCount;
    }
}
