package io.embeddedcluster.internal.explore;

import java.io.Serializable;
import java.time.Duration;

/**
 * When the search has found a failure.
 *
 * @param runNumber of the run that has raised the suspicion
 * @param time real time since the exploration began
 * @param isConfirmed whether a run has confirmed the failure by then
 */
record Discovery(int runNumber, Duration time, boolean isConfirmed) implements Serializable {

    /** @param ofRun the real time of the run that confirms the failure */
    String words(Duration ofRun) {
        return "run " + runNumber + ", and confirmed after " + (isConfirmed ? time : time.plus(ofRun)).toSeconds()
                + " s";
    }
}
