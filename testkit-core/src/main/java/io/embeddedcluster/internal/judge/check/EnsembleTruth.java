package io.embeddedcluster.internal.judge.check;

import java.util.List;

/**
 * The data for the check of an ensemble.
 *
 * @param replicas the quorum nodes that answer
 * @param awaitedIndex the log index that all serving nodes had time to apply
 * @param acknowledged the last zxid of each term that was acknowledged to a client
 * @param termStarts the last zxid before each term
 */
public record EnsembleTruth(
        List<QuorumReplica> replicas, long awaitedIndex, List<Long> acknowledged, List<TermStart> termStarts) {

    public EnsembleTruth {
        replicas = List.copyOf(replicas);
        acknowledged = List.copyOf(acknowledged);
        termStarts = List.copyOf(termStarts);
    }
}
