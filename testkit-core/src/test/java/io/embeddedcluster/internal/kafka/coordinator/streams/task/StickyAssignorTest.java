package io.embeddedcluster.internal.kafka.coordinator.streams.task;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.kafka.rules.StreamsRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Assigns random tasks to random members, and checks what Kafka's assignor promises. */
class StickyAssignorTest {
    private static final int SEEDS = 200;

    @Test
    void eachTaskIsActiveOnceAndHasItsStandbyTasksInOtherProcesses() {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            Tasks all = tasks(random.nextInt(1, 9), random.nextInt(6));
            int replicas = random.nextInt(3);
            List<StickyAssignor.Member> members = IntStream.range(0, random.nextInt(1, 7))
                    .mapToObj(i -> member("m" + i, "p" + random.nextInt(4), Tasks.NONE))
                    .toList();
            long processCount = members.stream()
                    .map(StickyAssignor.Member::processId)
                    .distinct()
                    .count();

            Map<String, Tasks> plan = StickyAssignor.assign(members, all, replicas, new StreamsRules());

            assertThat(plan.values().stream().flatMap(tasks -> tasks.active().stream()))
                    .as("seed " + seed)
                    .containsExactlyInAnyOrderElementsOf(all.active());
            for (Task task : all.active()) {
                assertThat(members.stream()
                                .filter(member -> has(plan.get(member.memberId()), task))
                                .map(StickyAssignor.Member::processId))
                        .as("seed %d, task %s", seed, task)
                        .doesNotHaveDuplicates()
                        .hasSize(all.standby().contains(task) ? (int) Math.min(1 + replicas, processCount) : 1);
            }
        }
    }

    @Test
    void aNewMemberGetsItsShareAndNoOtherTaskMoves() {
        Tasks all = tasks(7, 6);
        Map<String, Tasks> plan = new TreeMap<>();
        for (int count = 1; count <= 15; count++) {
            Map<String, Tasks> before = new TreeMap<>(plan);
            before.put("m" + count, Tasks.NONE);

            plan = StickyAssignor.assign(
                    before.entrySet().stream()
                            .map(each -> member(each.getKey(), each.getKey(), each.getValue()))
                            .toList(),
                    all,
                    0,
                    new StreamsRules());

            int least = all.active().size() / count;
            assertThat(plan.values())
                    .allSatisfy(tasks -> assertThat(tasks.active()).hasSizeBetween(least, least + 1));
            for (int old = 1; old < count; old++) {
                assertThat(before.get("m" + old).active())
                        .containsAll(plan.get("m" + old).active());
            }
        }
    }

    @Test
    void aTaskGoesToItsStandbyMemberAndElseToTheMemberWithMostState() {
        Tasks one = tasks(1, 0);
        Task task = one.active().first();
        List<StickyAssignor.Member> members = new ArrayList<>(List.of(
                member("empty", "a", Tasks.NONE),
                new StickyAssignor.Member("behind", "b", Tasks.NONE, Map.of(task, 3L)),
                new StickyAssignor.Member("ahead", "c", Tasks.NONE, Map.of(task, 9L))));
        assertThat(StickyAssignor.assign(members, one, 0, new StreamsRules())
                        .get("ahead")
                        .active())
                .containsExactly(task);

        members.add(member("standby", "d", new Tasks(new TreeSet<>(), one.active())));

        assertThat(StickyAssignor.assign(members, one, 0, new StreamsRules())
                        .get("standby")
                        .active())
                .containsExactly(task);
    }

    private static boolean has(Tasks tasks, Task task) {
        return tasks.active().contains(task) || tasks.standby().contains(task);
    }

    private static StickyAssignor.Member member(String memberId, String processId, Tasks before) {
        return new StickyAssignor.Member(memberId, processId, before, Map.of());
    }

    private static Tasks tasks(int statefulCount, int statelessCount) {
        SortedSet<Task> stateful = new TreeSet<>();
        IntStream.range(0, statefulCount).forEach(partition -> stateful.add(new Task("0", partition)));
        SortedSet<Task> all = new TreeSet<>(stateful);
        IntStream.range(0, statelessCount).forEach(partition -> all.add(new Task("1", partition)));
        return new Tasks(all, stateful);
    }
}
