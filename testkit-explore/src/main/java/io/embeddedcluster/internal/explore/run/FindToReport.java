package io.embeddedcluster.internal.explore.run;

import io.embeddedcluster.internal.report.Picture;
import java.io.Serializable;
import java.util.Optional;

/** A confirmed find that a run must report. A worker gets a copy of it. */
public interface FindToReport extends Serializable {

    /** {@return the report of the find; empty if this run has failed in another way} */
    Optional<AssertionError> report(LiveFailure run);

    /** {@return false if the settings make the find a warning} */
    boolean failsTest();

    /** {@return the run with which the page compares the find} */
    Picture withoutFaults();
}
