package io.embeddedcluster.internal.judge.delivery;

import io.embeddedcluster.internal.judge.operation.Assigned;
import io.embeddedcluster.internal.judge.operation.Committed;
import io.embeddedcluster.internal.judge.operation.PartitionId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks that the coordinator of a group refuses the commits of a partition's former owners.
 *
 * <p>A member of the present generation may commit any partition. So a commit is an anomaly only if it names the generation in which its
 * member got the partition, and another member has got the partition in a later generation.
 */
final class FencingChecker {

    private final Evidence evidence;
    private final Findings findings;

    /** The assignments of each partition, in the order of their answers. */
    private final Map<GroupPartition, List<Assigned>> assignments = new HashMap<>();

    private final Set<Ownership> ownerships = new HashSet<>();

    FencingChecker(Evidence evidence, Findings findings) {
        this.evidence = evidence;
        this.findings = findings;
    }

    void check() {
        evidence.all(Assigned.class)
                .sorted(Comparator.comparingLong(each -> each.call().endMicros()))
                .forEach(this::add);
        evidence.all(Committed.class).filter(commit -> commit.call().isOk()).forEach(this::check);
    }

    private void add(Assigned assigned) {
        for (PartitionId partition : assigned.partitions()) {
            GroupPartition key = new GroupPartition(assigned.member().group(), partition);
            assignments.computeIfAbsent(key, any -> new ArrayList<>()).add(assigned);
            ownerships.add(new Ownership(key, assigned.member().id(), assigned.generation()));
        }
    }

    private void check(Committed commit) {
        GroupPartition key = new GroupPartition(commit.group(), commit.partition());
        List<Assigned> all = assignments.getOrDefault(key, List.of());
        int count = Search.firstIndex(
                all, each -> each.call().endMicros() > commit.call().beginMicros());
        if (count == 0) {
            return;
        }
        Assigned latest = all.get(count - 1);
        if (latest.generation() > commit.generation()
                && !latest.member().id().equals(commit.memberId())
                && ownerships.contains(new Ownership(key, commit.memberId(), commit.generation()))) {
            findings.brokenUnless(
                    evidence.mayCoordinatorsHaveLost(), FindingKind.UNFENCED_COMMIT, () -> story(latest, commit));
        }
    }

    private static Story story(Assigned latest, Committed commit) {
        return Story.of(
                        commit.partition(),
                        latest.call(),
                        commit.call(),
                        commit.call().sender().node() + " accepted offset " + commit.offset() + " of "
                                + commit.partition() + " from " + commit.call().client() + " "
                                + Story.at(commit.call()) + " for generation " + commit.generation() + " of group "
                                + commit.group() + ", although "
                                + latest.call().client() + " had got the partition in generation " + latest.generation()
                                + " " + Story.at(latest.call()))
                .inGroup(commit.group());
    }

    private record Ownership(GroupPartition partition, String memberId, int generation) {}
}
