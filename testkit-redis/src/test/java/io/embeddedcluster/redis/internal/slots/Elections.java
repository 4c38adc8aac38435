package io.embeddedcluster.redis.internal.slots;

import io.embeddedcluster.internal.host.NodeName;
import java.util.BitSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The elections of a simulated cluster, won by votes. No slot may have two winners in the same epoch.
 *
 * <p>Two masters can still have the same epoch: a replica that has won is a master then, and can vote in the same epoch for a replica of another
 * master. One of the two then takes the next epoch without an election, which a third node may win at the same time.
 */
final class Elections {

    /** A slot has two winners. */
    static final class Violation extends AssertionError {
        private static final long serialVersionUID = 1L;

        Violation(String message) {
            super(message);
        }
    }

    /** The slots of each winner, by epoch and winner. */
    private final Map<Long, Map<NodeName, BitSet>> winners = new TreeMap<>();

    private final Set<Long> doubleEpochs = new TreeSet<>();
    private int count;

    /**
     * A replica has won. The same replica can win with the same votes again if it soon becomes a replica again, because it keeps the votes until its
     * next election.
     */
    void won(NodeName winner, long epoch, BitSet slots) {
        count++;
        Map<NodeName, BitSet> ofEpoch = winners.computeIfAbsent(epoch, _ -> new TreeMap<>());
        ofEpoch.computeIfAbsent(winner, _ -> new BitSet()).or(slots);
        if (ofEpoch.entrySet().stream()
                .anyMatch(other ->
                        !other.getKey().equals(winner) && other.getValue().intersects(slots))) {
            doubleEpochs.add(epoch);
        }
    }

    /** Checks that a master has at least the epoch of each election that it has won. Otherwise the former master could get its slots back. */
    void requireEpoch(NodeName node, KnownNode self) {
        winners.forEach((epoch, ofEpoch) -> {
            if (ofEpoch.containsKey(node) && self.isVoter() && self.configEpoch() < epoch) {
                throw new Violation(node + " has won in epoch " + epoch + ", and has epoch " + self.configEpoch());
            }
        });
    }

    void requireOneWinner() {
        if (!doubleEpochs.isEmpty()) {
            throw new Violation("two replicas have won the same slot in the epochs " + doubleEpochs);
        }
    }

    int count() {
        return count;
    }
}
