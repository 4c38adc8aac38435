package io.embeddedcluster.fault;

/**
 * Limits how often a fault hits the requests or events that the test has selected, as in
 * {@code request(PRODUCE).once().loseAnswer()}. Without a limit, it fires at every opportunity.
 *
 * @param <S> the type of the selection; each method returns a new one
 */
public interface Triggered<S> {

    /** Lets the fault hit only the first matching request or event. */
    default S once() {
        return times(1);
    }

    /**
     * Lets the fault hit only the first {@code count} matching requests or events.
     *
     * @param count at least 1
     */
    S times(int count);

    /**
     * Lets the fault hit only one matching request or event: with {@code onCall(3)}, the third.
     *
     * @param number counted from 1
     */
    S onCall(int number);

    /**
     * Lets the fault hit each matching request or event with this probability. The cluster's seed decides when.
     *
     * @param probability above 0, at most 1
     */
    S withProbability(double probability);
}
