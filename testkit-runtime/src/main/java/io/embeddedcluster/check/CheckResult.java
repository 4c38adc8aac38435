package io.embeddedcluster.check;

import io.embeddedcluster.internal.config.Limit;
import java.util.List;

/**
 * The result of a check.
 *
 * @param anomalies all broken promises, at most {@value #MAX_ANOMALIES}; empty if all promises were kept
 * @param summary what was checked, in one line. It also lists acknowledged records that an unclean election has lost, if the topic allows
 *     such elections.
 */
public record CheckResult(List<Anomaly> anomalies, String summary) {

    /**
     * The number of anomalies (broken guarantees) that the result of one check lists. The result leaves out further anomalies.
     */
    @Limit("Checks")
    public static final int MAX_ANOMALIES = 100;

    /** Copies the list. */
    public CheckResult {
        anomalies = List.copyOf(anomalies);
    }

    /** {@return whether all promises were kept} */
    public boolean isValid() {
        return anomalies.isEmpty();
    }
}
