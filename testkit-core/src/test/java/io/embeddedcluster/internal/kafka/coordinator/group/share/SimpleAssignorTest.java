package io.embeddedcluster.internal.kafka.coordinator.group.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.kafka.coordinator.group.assignor.Assignment;
import io.embeddedcluster.internal.kafka.model.Uuid;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SimpleAssignorTest {

    private static final Uuid ORDERS = new Uuid(1, 1);
    private static final Uuid PAYMENTS = new Uuid(2, 2);

    @Test
    void eachMemberGetsAPartitionAndEachPartitionEquallyManyMembersWhileMembersComeAndGo() {
        for (int partitionCount = 1; partitionCount <= 7; partitionCount++) {
            Assignment all = partitions(ORDERS, partitionCount);
            Map<String, Assignment> targets = Map.of();
            for (int memberCount : List.of(1, 2, 3, 4, 5, 6, 9, 16, 8, 7, 3, 1)) {
                targets = assign(memberCount, all, targets);

                IntSummaryStatistics loads =
                        targets.values().stream().mapToInt(Assignment::size).summaryStatistics();
                assertThat(loads.getMin()).as("%s", targets).isPositive().isGreaterThanOrEqualTo(loads.getMax() - 1);
                for (int partition : all.partitions().get(ORDERS)) {
                    assertThat(targets.values())
                            .filteredOn(target -> target.contains(ORDERS, partition))
                            .hasSize((memberCount + partitionCount - 1) / partitionCount);
                }
            }
        }
    }

    @Test
    void aNewMemberTakesOnlyItsShareFromTheOthers() {
        Assignment all = partitions(ORDERS, 6);
        Map<String, Assignment> before = assign(2, all, Map.of());

        Map<String, Assignment> after = assign(3, all, before);

        before.forEach((member, target) ->
                assertThat(after.get(member).sharedWith(target).size()).isEqualTo(2));
    }

    @Test
    void membersGetOnlyTheirOwnTopics() {
        Assignment orders = partitions(ORDERS, 2);
        Assignment payments = partitions(PAYMENTS, 1);

        Map<String, Assignment> targets = SimpleAssignor.assign(
                new TreeMap<>(Map.of("a", orders, "b", orders.plus(payments), "c", Assignment.NONE)),
                member -> Assignment.NONE);

        assertThat(targets.get("a").size()).isOne();
        assertThat(targets.get("b")).isEqualTo(orders.minus(targets.get("a")).plus(payments));
        assertThat(targets.get("c")).isEqualTo(Assignment.NONE);
    }

    private static Map<String, Assignment> assign(int memberCount, Assignment all, Map<String, Assignment> before) {
        SortedMap<String, Assignment> wanted = new TreeMap<>();
        IntStream.range(0, memberCount).forEach(member -> wanted.put("m" + member, all));
        return SimpleAssignor.assign(wanted, member -> before.getOrDefault(member, Assignment.NONE));
    }

    private static Assignment partitions(Uuid topicId, int count) {
        return Assignment.of(
                List.of(topicId),
                id -> id,
                id -> IntStream.range(0, count).boxed().toList());
    }
}
