package io.embeddedcluster.internal.explore;

import io.embeddedcluster.internal.explore.judge.Observation;
import io.embeddedcluster.internal.moment.LaterMoments;
import java.io.Serializable;
import java.time.Duration;
import java.util.List;

/**
 * The result of a run with faults.
 *
 * @param signature equal for two failures that show one bug; empty if the test has passed
 * @param notes differences from the runs without faults, each as a part of a sentence
 * @param time of the test, on the clock of its JVM
 * @param secondFaults the faults that a further case can add
 */
record Observed(
        Observation observation,
        String signature,
        List<String> notes,
        Duration time,
        List<LaterMoments.SecondFault> secondFaults)
        implements Serializable {}
