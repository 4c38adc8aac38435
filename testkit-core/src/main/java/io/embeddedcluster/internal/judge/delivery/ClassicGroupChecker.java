package io.embeddedcluster.internal.judge.delivery;

import io.embeddedcluster.internal.judge.operation.Assigned;
import io.embeddedcluster.internal.judge.operation.Left;
import io.embeddedcluster.internal.judge.operation.Member;
import io.embeddedcluster.internal.judge.operation.PartitionId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Looks at the assignments of one classic group. Its members choose their assignor and their configs, so Kafka allows all that this class finds. */
final class ClassicGroupChecker {

    private final Findings findings;

    ClassicGroupChecker(Findings findings) {
        this.findings = findings;
    }

    /** A static member that restarts gets its old partitions in the same generation, with another member id. */
    void checkOwners(List<Assigned> assignments) {
        Map<PartitionId, Assigned> owners = new HashMap<>();
        for (Assigned assigned : assignments) {
            for (PartitionId partition : assigned.partitions()) {
                Assigned other = owners.put(partition, assigned);
                if (other != null
                        && other.generation() == assigned.generation()
                        && !other.member().equals(assigned.member())
                        && !assigned.member().isStatic()) {
                    findings.allowed(
                            FindingKind.TWO_OWNERS,
                            () -> Story.of(
                                            partition,
                                            other.call(),
                                            assigned.call(),
                                            "the assignor of group "
                                                    + assigned.member().group() + " gave " + partition + " to "
                                                    + other.call().client() + " and to "
                                                    + assigned.call().client() + " in generation "
                                                    + assigned.generation())
                                    .inGroup(assigned.member().group()));
                }
            }
        }
    }

    /** Finds a member that stays while one member leaves, and another member joins in the next rebalance. */
    void checkRestart(Left left, List<Assigned> assignments) {
        int next = Search.firstIndex(
                assignments, each -> each.call().beginMicros() > left.call().beginMicros());
        if (left.member().isStatic() || next == 0 || next == assignments.size()) {
            return;
        }
        Assigned stayed = assignments.get(next);
        Set<Member> before = members(assignments, stayed.generation() - 1);
        Set<Member> between = members(assignments, stayed.generation());
        if (!before.contains(stayed.member())
                || !members(assignments, stayed.generation() + 1).contains(stayed.member())) {
            return;
        }
        ofGeneration(assignments, stayed.generation() + 1).stream()
                .filter(each -> !between.contains(each.member()))
                .findFirst()
                .ifPresent(
                        joined -> findings.allowed(FindingKind.REPEATED_REBALANCE, () -> story(left, stayed, joined)));
    }

    private static Set<Member> members(List<Assigned> assignments, int generation) {
        return ofGeneration(assignments, generation).stream()
                .map(Assigned::member)
                .collect(Collectors.toSet());
    }

    private static List<Assigned> ofGeneration(List<Assigned> assignments, int generation) {
        int from = Search.firstIndex(assignments, each -> each.generation() >= generation);
        return assignments.subList(
                from, Math.max(from, Search.firstIndex(assignments, each -> each.generation() > generation)));
    }

    private static Story story(Left left, Assigned stayed, Assigned joined) {
        String group = left.member().group();
        return Story.of(
                        group,
                        left.call(),
                        stayed.call(),
                        "group " + group + " rebalanced twice, and consumer "
                                + stayed.call().client() + " had to join again each time: consumer "
                                + left.call().client() + " left "
                                + Story.at(left.call()) + ", and consumer "
                                + joined.call().client() + " joined "
                                + Story.at(joined.call())
                                + "; without a group.instance.id, an instance that restarts is a new member")
                .with(List.of(joined.call()))
                .inGroup(group);
    }
}
