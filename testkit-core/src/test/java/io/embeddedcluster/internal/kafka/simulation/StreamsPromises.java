package io.embeddedcluster.internal.kafka.simulation;

import io.embeddedcluster.internal.kafka.coordinator.streams.task.Task;
import io.embeddedcluster.internal.kafka.coordinator.streams.task.Tasks;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Kafka's guarantees about the tasks of a streams group, checked with each response to a member.
 *
 * <p>A member that the coordinator has expelled may still run its tasks, until it learns of this. So two members with one task break a
 * guarantee only if the coordinator later confirms that both were members at that time.
 */
final class StreamsPromises {
    private final Workload workload;
    private final List<Claim> claims = new ArrayList<>();
    private final List<Overlap> overlaps = new ArrayList<>();
    private long eventCount;

    private record Overlap(Claim one, Claim other, long event, BrokenPromise broken) {}

    StreamsPromises(Workload workload) {
        this.workload = workload;
    }

    Workload workload() {
        return workload;
    }

    /** A member joins without tasks. */
    Claim join(String memberId, String processId) {
        Claim claim = new Claim(memberId, processId);
        claims.add(claim);
        return claim;
    }

    /** Returns whether each task is active on one of these members, and is a standby task in one other process. */
    static boolean areAllAssigned(List<Claim> members, int taskCount) {
        return IntStream.range(0, taskCount)
                .mapToObj(partition -> new Task(StreamsMembership.SUBTOPOLOGY, partition))
                .allMatch(task -> {
                    List<String> active = members.stream()
                            .filter(member -> member.tasks.active().contains(task))
                            .map(member -> member.processId)
                            .toList();
                    List<String> standby = members.stream()
                            .filter(member -> member.tasks.standby().contains(task))
                            .map(member -> member.processId)
                            .toList();
                    return active.size() == 1 && standby.size() == 1 && !active.equals(standby);
                });
    }

    /** The tasks of a member, from the moment at which it joins until it joins again. */
    final class Claim {
        private final String memberId;
        private final String processId;
        private Tasks tasks = Tasks.NONE;

        /** The event at which the member sent its newest heartbeat without an error. */
        private long confirmedEvent;

        private Claim(String memberId, String processId) {
            this.memberId = memberId;
            this.processId = processId;
        }

        Tasks tasks() {
            return tasks;
        }

        /** The member runs these tasks now, or is about to run them. */
        void set(Tasks now) {
            Tasks added = now.minus(tasks);
            if (!Collections.disjoint(added.active(), tasks.standby())) {
                workload.count("standby tasks that became active");
            }
            tasks = now;
            for (Claim other : claims) {
                if (other != this && !Collections.disjoint(added.active(), other.tasks.active())) {
                    suspect(other, "a task is active on one member");
                } else if (other != this
                        && processId.equals(other.processId)
                        && !Collections.disjoint(inAnyRole(added), inAnyRole(other.tasks))) {
                    suspect(other, "a process has a task once");
                }
            }
        }

        private static List<Task> inAnyRole(Tasks tasks) {
            return Stream.concat(tasks.active().stream(), tasks.standby().stream())
                    .toList();
        }

        private void suspect(Claim other, String promise) {
            overlaps.add(new Overlap(this, other, ++eventCount, new BrokenPromise(promise, this + ", and " + other)));
        }

        /** The member sends a heartbeat. Returns what must run if the response has no error. */
        Runnable heartbeat() {
            long event = ++eventCount;
            return () -> {
                confirmedEvent = event;
                for (Overlap overlap : overlaps) {
                    if (overlap.one.confirmedEvent > overlap.event && overlap.other.confirmedEvent > overlap.event) {
                        throw overlap.broken;
                    }
                }
            };
        }

        @Override
        public String toString() {
            return memberId + " in " + processId + " has " + tasks;
        }
    }
}
