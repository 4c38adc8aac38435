package io.embeddedcluster.internal.kafka.coordinator.streams.task;

import io.embeddedcluster.internal.kafka.rules.StreamsRules;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

// Reference kafka#limitations-of-kafka-44: The brokers assign no warm-up tasks.
/**
 * Kafka's assignor {@code sticky}. It gives each member about the same number of tasks, and leaves a task where its state is. A process
 * gets each task at most once, so there can be fewer standby tasks than the group asks for.
 *
 * <p>Between members that are equally good, Kafka chooses by hash codes, and this assignor by the order of the list.
 */
public final class StickyAssignor {
    /** Kafka's name of this assignor. */
    public static final String NAME = "sticky";

    private static final Comparator<Task> BY_PARTITION =
            Comparator.comparingInt(Task::partition).thenComparing(Task::subtopologyId);
    private static final Comparator<Plan> BY_LOAD =
            Comparator.comparingDouble(Plan::processLoad).thenComparingInt(Plan::taskCount);

    private final List<Plan> plans = new ArrayList<>();
    private final StreamsRules rules;
    private final Quota ofActive;
    private final Quota ofAll;

    /**
     * A member of the group.
     *
     * @param before its tasks in the last assignment
     * @param offsets the sum of the changelog offsets of each task whose state the member has reported
     */
    public record Member(String memberId, String processId, Tasks before, Map<Task, Long> offsets) {}

    private StickyAssignor(List<Member> members, long activeCount, long standbyCount, StreamsRules rules) {
        Map<String, List<Plan>> processes = new TreeMap<>();
        for (Member member : members) {
            Plan plan = new Plan(member, processes.computeIfAbsent(member.processId(), id -> new ArrayList<>()));
            plan.process.add(plan);
            plans.add(plan);
        }
        this.rules = rules;
        ofActive = new Quota(activeCount, members.size());
        ofAll = new Quota(activeCount + standbyCount, members.size());
    }

    /**
     * Returns the tasks of each member, by member id.
     *
     * @param members at least one
     * @param all the tasks of the topology as active tasks, and those with state also as standby tasks
     * @param standbyReplicas how many standby tasks each task with state gets
     */
    public static SortedMap<String, Tasks> assign(
            List<Member> members, Tasks all, int standbyReplicas, StreamsRules rules) {
        StickyAssignor assignor = new StickyAssignor(
                members, all.active().size(), (long) all.standby().size() * standbyReplicas, rules);
        assignor.assignActive(all.active());
        assignor.assignStandby(all.standby(), Math.min(standbyReplicas, members.size()));
        SortedMap<String, Tasks> assigned = new TreeMap<>();
        assignor.plans.forEach(plan -> assigned.put(plan.member.memberId(), new Tasks(plan.active, plan.standby)));
        return assigned;
    }

    private void assignActive(SortedSet<Task> tasks) {
        List<Task> open = new ArrayList<>(tasks);
        open.sort(BY_PARTITION); // so a member keeps some tasks of each subtopology
        open.removeIf(task -> activate(task, formerlyActive(task).filter(ofActive::hasRoom)));
        open.removeIf(task -> activate(task, withState(task).filter(ofActive::hasRoom)));
        Collections.sort(open); // so the tasks of each subtopology are spread
        open.forEach(task -> activate(task, plans.stream()));
    }

    private boolean activate(Task task, Stream<Plan> candidates) {
        Optional<Plan> chosen = candidates.min(BY_LOAD);
        chosen.ifPresent(plan -> {
            plan.active.add(task);
            ofActive.count(plan);
            ofAll.count(plan);
        });
        return chosen.isPresent();
    }

    private void assignStandby(SortedSet<Task> tasks, int replicas) {
        List<Task> open = new ArrayList<>();
        tasks.forEach(task -> open.addAll(Collections.nCopies(replicas, task)));
        open.sort(BY_PARTITION.reversed());
        open.removeIf(task -> addStandby(task, formerlyActive(task).filter(ofAll::hasRoom))
                || addStandby(task, withState(task).filter(ofAll::hasRoom)));
        open.sort(Comparator.reverseOrder());
        open.forEach(task -> addStandby(task, plans.stream()));
    }

    private boolean addStandby(Task task, Stream<Plan> candidates) {
        Optional<Plan> chosen = candidates
                .filter(plan -> rules.mayPlanStandby(plan.isInProcess(task)))
                .min(BY_LOAD);
        chosen.ifPresent(plan -> {
            plan.standby.add(task);
            ofAll.count(plan);
        });
        return chosen.isPresent();
    }

    private Stream<Plan> formerlyActive(Task task) {
        return plans.stream().filter(plan -> plan.member.before().active().contains(task));
    }

    /** Returns the members that have state of a task: first its standby members, and among equals the member with most state. */
    private Stream<Plan> withState(Task task) {
        Predicate<Plan> isStandby = plan -> plan.member.before().standby().contains(task);
        return plans.stream()
                .filter(isStandby.or(plan -> plan.member.offsets().containsKey(task)))
                .sorted(Comparator.comparing(isStandby::test)
                        .thenComparingLong(plan -> plan.member.offsets().getOrDefault(task, 0L))
                        .reversed());
    }

    /** The tasks that a member has got so far. */
    private static final class Plan {
        final Member member;
        final List<Plan> process;
        final SortedSet<Task> active = new TreeSet<>();
        final SortedSet<Task> standby = new TreeSet<>();

        Plan(Member member, List<Plan> process) {
            this.member = member;
            this.process = process;
        }

        int taskCount() {
            return active.size() + standby.size();
        }

        double processLoad() {
            return process.stream().mapToInt(Plan::taskCount).average().orElse(0);
        }

        boolean isInProcess(Task task) {
            return process.stream().anyMatch(plan -> plan.active.contains(task) || plan.standby.contains(task));
        }
    }

    /** The share of tasks for each member that is not full yet, rounded up. */
    private static final class Quota {
        private long taskCount;
        private int memberCount;

        Quota(long taskCount, int memberCount) {
            this.taskCount = taskCount;
            this.memberCount = memberCount;
        }

        boolean hasRoom(Plan plan) {
            return plan.taskCount() < share();
        }

        /** A member has got one more task. */
        void count(Plan plan) {
            if (plan.taskCount() == share()) {
                taskCount -= plan.taskCount();
                memberCount--;
            }
        }

        private long share() {
            return memberCount == 0 ? 0 : (taskCount + memberCount - 1) / memberCount;
        }
    }
}
