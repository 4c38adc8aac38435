package io.embeddedcluster.internal.kafka.controller;

import io.embeddedcluster.internal.kafka.metadata.EligibleLeaders;
import io.embeddedcluster.internal.kafka.metadata.PartitionImage;
import io.embeddedcluster.internal.kafka.rules.BrokerRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;

/**
 * Kafka's rules for the leader of a partition, as a pure function of the partition's present state.
 *
 * <pre>
 *   no state yet             -&gt; the first eligible replica leads, and all eligible replicas are in sync
 *   leader alive             -&gt; it stays; dead replicas leave the ISR; the preferred replica takes over when it is in sync
 *   leader dead              -&gt; the first live replica of the ISR leads, in order of preference
 *   whole ISR dead           -&gt; the first live replica of the ELR leads; if the ELR is empty, the last leader when it is back;
 *                               or, if unclean election is allowed, any live replica. The new leader is alone in the ISR.
 *                               Otherwise there is no leader, and the ISR is empty
 * </pre>
 *
 * <p>Without ELR ({@code eligible.leader.replicas.version=0}) the last replicas stay in the ISR when they die:
 *
 * <pre>
 *   whole ISR dead           -&gt; no leader, and the ISR stays; or, if unclean election is allowed, any live replica leads, alone in the ISR
 *   one ISR replica returns  -&gt; it leads, alone in the ISR, because each replica may have lost records that were not flushed
 * </pre>
 *
 * <p>The leader epoch rises with every change of the leader, also to and from no leader. It does not rise if only the ISR shrinks (as in
 * Kafka since 3.6).
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/kafka+Detailed+Replication+Design+V3 Kafka replication design
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-966%3A+Eligible+Leader+Replicas KIP-966
 */
final class LeaderElector {

    private final BrokerRules rules;
    private final ElectionSettings settings;

    LeaderElector(BrokerRules rules, ElectionSettings settings) {
        this.rules = rules;
        this.settings = settings;
    }

    /** Returns the new state of the partition by these rules; empty if the state does not change. */
    Optional<PartitionImage> decide(PartitionImage partition, Liveness liveness) {
        PartitionImage wanted = partition.hasState() ? elect(partition, liveness) : initial(partition, liveness);
        return wanted.equals(partition) ? Optional.empty() : Optional.of(wanted);
    }

    private static PartitionImage initial(PartitionImage partition, Liveness liveness) {
        List<Integer> eligible = select(partition.replicas(), liveness::isEligible);
        return eligible.isEmpty()
                ? partition
                : partition.withLeader(eligible.get(0), 0, eligible, EligibleLeaders.NONE);
    }

    private PartitionImage elect(PartitionImage partition, Liveness liveness) {
        List<Integer> staying = select(
                partition.isr(),
                id -> partition.isReplica(id) && liveness.hasAllRecords(id) && liveness.isEligible(id));
        List<Integer> elr = partition.elrWith(
                staying,
                settings.elrBelow(),
                id -> rules.staysEligible(liveness.restarted().contains(id)));
        Optional<Integer> best = first(partition.replicas(), staying::contains);
        if (best.isPresent()) {
            boolean isLeaderFit = staying.contains(partition.leader()) && !liveness.hasLeaderReregistered();
            boolean isPreferredReady = staying.contains(partition.replicas().get(0));
            boolean isKept = isLeaderFit && !(settings.isPreferredRestored() && isPreferredReady);
            int next = isKept ? partition.leader() : best.get();
            return next == partition.leader() && isLeaderFit
                    ? partition.withIsr(staying, elr, settings.elrBelow())
                    : newlyLed(partition, next, staying, elr);
        }
        return settings.hasElr() ? electEligible(partition, elr, liveness) : electReturned(partition, liveness);
    }

    /** Elects a leader when no replica is left in the ISR. */
    private PartitionImage electEligible(PartitionImage partition, List<Integer> elr, Liveness liveness) {
        Optional<Integer> eligible = first(partition.replicas(), id -> elr.contains(id) && liveness.isEligible(id));
        if (eligible.isPresent()) {
            List<Integer> isr = List.of(eligible.get());
            List<Integer> others = partition.elrWith(isr, settings.elrBelow(), elr::contains);
            return newlyLed(partition, eligible.get(), isr, others);
        }
        int last = partition.lastKnownLeader();
        if (elr.isEmpty() && partition.isReplica(last) && liveness.isEligible(last)) {
            return newlyLed(partition, last, List.of(last), List.of());
        }
        return electUnclean(partition, liveness).orElseGet(() -> leaderless(partition, List.of(), elr));
    }

    /** Elects a leader without ELR, when the ISR has no usable replica but is kept. */
    private PartitionImage electReturned(PartitionImage partition, Liveness liveness) {
        List<Integer> isr = partition.isr();
        int leader = partition.leader();
        if (isr.contains(leader) && liveness.hasAllRecords(leader) && !liveness.hasLeaderReregistered()) {
            // The leader is shutting down, and no other replica can take over. It leads until it stops.
            return partition.withIsr(List.of(leader), List.of(), 0);
        }
        Optional<Integer> returned = first(partition.replicas(), id -> isr.contains(id) && liveness.isEligible(id));
        if (returned.isPresent()) {
            return newlyLed(partition, returned.get(), List.of(returned.get()), List.of());
        }
        return electUnclean(partition, liveness).orElseGet(() -> leaderless(partition, isr, List.of()));
    }

    private Optional<PartitionImage> electUnclean(PartitionImage partition, Liveness liveness) {
        return rules.mayElectOutsideIsr(settings.isUncleanAllowed())
                ? first(partition.replicas(), liveness::isEligible)
                        .map(id -> newlyLed(partition, id, List.of(id), List.of()))
                : Optional.empty();
    }

    private PartitionImage leaderless(PartitionImage partition, List<Integer> isr, List<Integer> elr) {
        return partition.hasLeader()
                ? newlyLed(partition, PartitionImage.NO_LEADER, isr, elr)
                : partition.withIsr(isr, elr, settings.elrBelow());
    }

    private PartitionImage newlyLed(PartitionImage partition, int leader, List<Integer> isr, List<Integer> elr) {
        int lastKnownLeader = settings.hasElr() && leader == PartitionImage.NO_LEADER
                ? partition.lastKnownLeader()
                : PartitionImage.NO_LEADER;
        return partition.withLeader(
                leader,
                rules.nextLeaderEpoch(partition.leaderEpoch()),
                isr,
                partition.eligible().with(elr, settings.elrBelow(), lastKnownLeader));
    }

    private static List<Integer> select(List<Integer> nodeIds, IntPredicate condition) {
        // No streams here: a new JVM runs this for thousands of partitions before it has compiled anything.
        List<Integer> selected = new ArrayList<>(nodeIds.size());
        for (Integer nodeId : nodeIds) {
            if (condition.test(nodeId)) {
                selected.add(nodeId);
            }
        }
        return selected;
    }

    private static Optional<Integer> first(List<Integer> nodeIds, IntPredicate condition) {
        List<Integer> selected = select(nodeIds, condition);
        return selected.isEmpty() ? Optional.empty() : Optional.of(selected.get(0));
    }
}
