package io.embeddedcluster.internal.kafka.coordinator.group.share;

import io.embeddedcluster.internal.kafka.coordinator.group.assignor.Assignment;
import io.embeddedcluster.internal.kafka.model.Uuid;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

// Reference kafka#answers: several members are equally suitable for the assignor `simple` (share groups) or `sticky`
// (streams groups) | the assignor chooses by hash codes | the assignor chooses in a fixed order, so a test with the
// same random seed gets the same assignment
/**
 * Kafka's assignor {@code simple}. With M members and P partitions, each partition gets M / P members, rounded up. So each member gets a
 * partition. Members keep their partitions as far as an even load allows.
 */
final class SimpleAssignor {

    private final Map<String, List<Partition>> byMember = new TreeMap<>();
    private final Map<Partition, Integer> missingMembers = new LinkedHashMap<>();

    private SimpleAssignor(Collection<String> memberIds, Assignment shared) {
        memberIds.forEach(memberId -> byMember.put(memberId, new ArrayList<>()));
        int size = shared.size();
        list(shared).forEach(partition -> missingMembers.put(partition, (memberIds.size() + size - 1) / size));
    }

    /**
     * Returns the partitions of each member. If the members subscribe to different topics, each topic is assigned by itself.
     *
     * @param wanted the partitions that each member could read; the key is the member id
     * @param before returns the present partitions of a member
     */
    static SortedMap<String, Assignment> assign(
            SortedMap<String, Assignment> wanted, Function<String, Assignment> before) {
        Set<Assignment> parts = new LinkedHashSet<>(wanted.values());
        if (parts.size() > 1) {
            Assignment all = parts.stream().reduce(Assignment.NONE, Assignment::plus);
            parts = new LinkedHashSet<>(
                    all.byTopic((topicId, partitions) -> all.filter((id, partition) -> id.equals(topicId))));
        }
        SortedMap<String, Assignment> targets = new TreeMap<>();
        wanted.keySet().forEach(memberId -> targets.put(memberId, Assignment.NONE));
        for (Assignment part : parts) {
            List<String> readers = wanted.entrySet().stream()
                    .filter(member -> part.isPartOf(member.getValue()))
                    .map(Map.Entry::getKey)
                    .toList();
            SimpleAssignor assignor = new SimpleAssignor(readers, part);
            assignor.keep(before);
            assignor.fill();
            assignor.byMember.forEach((memberId, partitions) -> targets.merge(
                    memberId,
                    Assignment.of(partitions, Partition::topicId, partition -> List.of(partition.index())),
                    Assignment::plus));
        }
        return targets;
    }

    private void keep(Function<String, Assignment> before) {
        int total = missingMembers.values().stream().mapToInt(count -> count).sum();
        int fairShare = total / byMember.size();
        int extraCount = total % byMember.size();
        for (var member : byMember.entrySet()) {
            List<Partition> own = member.getValue();
            for (Partition partition : list(before.apply(member.getKey()))) {
                if (missingMembers.getOrDefault(partition, 0) > 0 && own.size() < fairShare + Math.min(extraCount, 1)) {
                    give(partition, own);
                }
            }
            extraCount -= own.size() > fairShare ? 1 : 0;
        }
    }

    private void fill() {
        for (Partition partition : List.copyOf(missingMembers.keySet())) {
            byMember.values().stream()
                    .filter(own -> !own.contains(partition))
                    .sorted(Comparator.comparingInt(List::size))
                    .limit(missingMembers.getOrDefault(partition, 0))
                    .toList()
                    .forEach(own -> give(partition, own));
        }
    }

    private void give(Partition partition, List<Partition> own) {
        own.add(partition);
        missingMembers.merge(partition, -1, Integer::sum);
    }

    private static List<Partition> list(Assignment assignment) {
        List<Partition> all = new ArrayList<>();
        assignment
                .partitions()
                .forEach((topicId, indexes) -> indexes.forEach(index -> all.add(new Partition(topicId, index))));
        return all;
    }

    private record Partition(Uuid topicId, int index) {}
}
