package io.embeddedcluster.internal.judge.check;

import io.embeddedcluster.check.Anomaly;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The result of the check of one partition.
 *
 * @param anomalies all broken promises
 * @param allowedLosses how many acknowledged batches were lost by unclean elections; the key is the leader epoch that began with the
 *     election. The topic allows such elections, so these losses are not anomalies
 */
public record PartitionFindings(List<Anomaly> anomalies, SortedMap<Integer, Integer> allowedLosses) {

    public PartitionFindings {
        anomalies = List.copyOf(anomalies);
        allowedLosses = Collections.unmodifiableSortedMap(new TreeMap<>(allowedLosses));
    }
}
