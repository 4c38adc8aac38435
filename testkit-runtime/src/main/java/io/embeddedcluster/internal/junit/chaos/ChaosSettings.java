package io.embeddedcluster.internal.junit.chaos;

import io.embeddedcluster.fault.ApplicationFault;
import io.embeddedcluster.fault.FaultKind;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The attributes of a chaos test. The annotation {@code ChaosTest} explains them. */
public record ChaosSettings(
        int runs,
        List<FaultKind> faults,
        List<ApplicationFault> applicationFaults,
        long everyMillis,
        long seed,
        int shrinkSeconds) {

    /** {@return what is wrong with these values; empty if they are allowed} */
    Optional<String> complaint() {
        if (runs < 1) {
            return Optional.of("runs = " + runs + " (expected: at least 1)");
        }
        if (everyMillis < 1) {
            return Optional.of("everyMillis = " + everyMillis + " (expected: at least 1)");
        }
        return shrinkSeconds < 0
                ? Optional.of("shrinkSeconds = " + shrinkSeconds + " (expected: not negative)")
                : Optional.empty();
    }

    /** A single run with a seed repeats a failure, which the testkit has shrunk already. */
    Duration shrinkLimit() {
        return Duration.ofSeconds(seed != 0 && runs == 1 ? 0 : shrinkSeconds);
    }

    /** Neighbouring seeds give unrelated schedules. */
    ChaosSchedule schedule(long clusterSeed, int runNumber) {
        return new ChaosSchedule(
                seed == 0 ? clusterSeed + runNumber : seedOfRun(runNumber),
                faults,
                applicationFaults,
                Optional.empty(),
                everyMillis);
    }

    /** Leaves out 0, with which no annotation could repeat the run. */
    private long seedOfRun(int runNumber) {
        long counted = seed + runNumber - 1;
        return seed < 0 && counted >= 0 ? counted + 1 : counted;
    }
}
