package io.embeddedcluster.world;

import io.embeddedcluster.fault.Fault;

/**
 * Injects one fault at one moment of the application's work. An exploration prints such calls, so that a plain test can repeat a bug.
 *
 * <p>Only the testkit implements this interface. Immutable. Threading: any thread.
 */
public interface MomentFaults {

    /**
     * Selects at which occurrence of the moment the fault comes. To hit several occurrences, inject one fault for each.
     *
     * <p>A fault counts only the occurrences at which it can come. For example, {@code lose-answer} needs an answer of the
     * server, so it does not count a request that {@code lose-request} or {@code answer-503} has kept from the server.
     *
     * @param number from 1, which is the default
     */
    MomentFaults onCall(int number);

    /**
     * Waits for the moment, injects the fault, and undoes the fault again. From then on, a check of effects first waits
     * for the recovery, and then waits up to 30 seconds for a missing effect.
     *
     * <p>If the moment never occurs, the test {@linkplain Fault fails at its end} with a list of the moments that have
     * occurred. Without JUnit, closing the first cluster of the world throws this {@link AssertionError}.
     *
     * <p>The moment may occur while the fault has nothing to act on, for example after you have corrected your
     * application. Such a fault does not fail the test. The testkit only prints a line on the standard error stream.
     *
     * @param fault a name such as {@code kill-instance-after}
     * @throws IllegalArgumentException if no system of the world has such a fault; the message lists the names
     */
    Fault inject(String fault);
}
