package io.embeddedcluster.internal.junit.chaos;

import org.junit.jupiter.api.extension.ExtensionContext;

/** Counts the runs of a chaos test that had a fault. A test whose runs all end before their first fault has tested nothing. Threading: any thread. */
final class FaultCounts {

    private final ChaosSettings settings;
    private int passedCount;
    private int disturbedCount;

    FaultCounts(ChaosSettings settings) {
        this.settings = settings;
    }

    /**
     * Counts a run that has passed. Reports the result if all runs have passed.
     *
     * @throws NoFaultError if no run had a fault
     */
    synchronized void passed(long faultCount, ExtensionContext run) {
        passedCount++;
        disturbedCount += faultCount > 0 ? 1 : 0;
        if (passedCount < settings.runs()) {
            return;
        }
        String result = disturbedCount + " of " + passedCount + " runs had a fault";
        String remedy = "the first fault comes after " + settings.everyMillis()
                + " ms (expected: a test that works while storm.lastsFor(3), or a lower everyMillis)";
        run.publishReportEntry("result", result);
        if (disturbedCount == 0) {
            throw new NoFaultError(result + ", so the test has shown nothing: " + remedy);
        }
        if (disturbedCount < passedCount) {
            // Many tests have no logger.
            System.out.println("@ChaosTest " + ChaosTemplate.name(run) + ": only " + result + ", because " + remedy);
        }
    }

    /** No run had a fault. */
    static final class NoFaultError extends AssertionError {
        private static final long serialVersionUID = 1L;

        NoFaultError(String message) {
            super(message);
        }
    }
}
