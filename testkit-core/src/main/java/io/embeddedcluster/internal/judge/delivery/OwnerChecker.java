package io.embeddedcluster.internal.judge.delivery;

import io.embeddedcluster.internal.judge.operation.Assigned;
import io.embeddedcluster.internal.judge.operation.Call;
import io.embeddedcluster.internal.judge.operation.Heartbeat;
import io.embeddedcluster.internal.judge.operation.Joined;
import io.embeddedcluster.internal.judge.operation.KafkaOperation;
import io.embeddedcluster.internal.judge.operation.Left;
import io.embeddedcluster.internal.judge.operation.PartitionId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Checks that the coordinator of one group with the consumer protocol gives a partition to a member only when no other member has it
 * (KIP-848).
 *
 * <p>The history does not show when the coordinator expels a member. So an early assignment is an anomaly only if the same coordinator later
 * accepts a heartbeat of the old owner.
 */
final class OwnerChecker {

    private final Findings findings;
    private final Map<String, Holdings> members = new HashMap<>();
    private final Map<PartitionId, Holdings> holders = new HashMap<>();

    OwnerChecker(Findings findings) {
        this.findings = findings;
    }

    /** Takes the next operation: an assignment at the time of its answer, and other operations at the time of their request. */
    void add(KafkaOperation operation) {
        if (operation instanceof Assigned assigned) {
            assign(assigned);
        } else if (operation instanceof Heartbeat heartbeat) {
            hear(heartbeat);
        } else if (operation instanceof Joined joined) {
            members.remove(joined.member().id());
        } else if (operation instanceof Left left) {
            members.remove(left.member().id());
        }
    }

    private void assign(Assigned assigned) {
        Holdings own = members.computeIfAbsent(assigned.member().id(), id -> new Holdings());
        own.assigned = Set.copyOf(assigned.partitions());
        for (PartitionId partition : assigned.partitions()) {
            Holdings other = holders.get(partition);
            if (other != null && other != own && other.held.contains(partition)) {
                other.givenAway.put(partition, assigned);
            }
        }
    }

    private void hear(Heartbeat heartbeat) {
        Holdings own = members.computeIfAbsent(heartbeat.member().id(), id -> new Holdings());
        Call call = heartbeat.call();
        own.givenAway.forEach((partition, assigned) -> {
            if (call.isOk()
                    && call.sender().node().equals(assigned.call().sender().node())) {
                String group = heartbeat.member().group();
                findings.broken(
                        FindingKind.TWO_OWNERS,
                        () -> Story.of(
                                        partition,
                                        assigned.call(),
                                        call,
                                        "the coordinator of group " + group + " gave " + partition + " to "
                                                + assigned.call().client() + " " + Story.at(assigned.call())
                                                + ", although " + call.client()
                                                + " had not released it, and was still a member " + Story.at(call))
                                .inGroup(group));
            }
        });
        own.givenAway.clear();
        if (heartbeat.namesPartitions()) {
            own.held.retainAll(Set.copyOf(heartbeat.owned()));
            heartbeat.owned().stream().filter(own.assigned::contains).forEach(partition -> {
                own.held.add(partition);
                holders.put(partition, own);
            });
        }
    }

    /** The partitions of one member. */
    private static final class Holdings {

        /** What the coordinator has told the member last. */
        private Set<PartitionId> assigned = Set.of();

        /** What the member has confirmed, and not released since. */
        private final Set<PartitionId> held = new HashSet<>();

        /** The partitions that other members have got while this member held them. */
        private final Map<PartitionId, Assigned> givenAway = new LinkedHashMap<>();
    }
}
