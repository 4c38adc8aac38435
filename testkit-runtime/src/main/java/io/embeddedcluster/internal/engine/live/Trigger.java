package io.embeddedcluster.internal.engine.live;

import io.embeddedcluster.internal.engine.Firing;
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

    /** {@return how often the fault has fired so far} */
    public synchronized long firedCount() {
        return firedCount;
    }
}
