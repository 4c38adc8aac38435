package io.embeddedcluster.internal.kafka.coordinator.streams.task;

import io.embeddedcluster.internal.kafka.rules.StreamsRules;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The state of a member on its way to its target tasks. The member first revokes tasks, and later gets tasks that other members have
 * revoked. So a task is never active on two members, and never on two members of one process, which share its files.
 *
 * <pre>
 *   STABLE --(a new target takes tasks away)--&gt; UNREVOKED --(the member has revoked them)--&gt; UNRELEASED or STABLE
 *      ^-------------------(other members have revoked what it waits for)------------------------'
 * </pre>
 *
 * @param epoch the member epoch
 * @param previousEpoch the member epoch before that; the member still sends it if the last answer was lost
 * @param assigned the tasks that the member may run
 * @param revoking the tasks that the member must revoke
 * @param since the member epoch at which the member got each active task, assigned or revoking (KIP-1251)
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-1071%3A+Streams+Rebalance+Protocol KIP-1071
 */
public record TaskProgress(
        int epoch, int previousEpoch, State state, Tasks assigned, Tasks revoking, SortedMap<Task, Integer> since) {
    /** The member epoch of a member that joins. */
    public static final int JOIN = 0;

    /** The member epoch of a static member that has left, but will come back. */
    public static final int LEAVE_STATIC = -2;

    /** The state of a new member. */
    public static final TaskProgress JOINING =
            new TaskProgress(JOIN, JOIN, State.STABLE, Tasks.NONE, Tasks.NONE, new TreeMap<>());

    /** The states of a member, in the order of their codes in the log. */
    public enum State {
        /** The member has all its target tasks. */
        STABLE,
        /** The member must still revoke tasks. */
        UNREVOKED,
        /** Other members must still revoke tasks that this member waits for. */
        UNRELEASED
    }

    /**
     * The tasks that members have, or have not revoked yet.
     *
     * @param isFree whether no member has a task as active task
     * @param inProcess the tasks of all members in the process of this member
     * @param changesInPlace whether a task that the member has can change its role at once, as since Kafka 4.4
     */
    public record Held(Predicate<Task> isFree, Tasks inProcess, boolean changesInPlace) {}

    /** {@return whether the member has all its target tasks for this epoch} */
    public boolean hasReached(int targetEpoch) {
        return state == State.STABLE && epoch == targetEpoch;
    }

    /**
     * Returns the state after a heartbeat.
     *
     * @param owned the tasks that the member says it runs; null if it does not say
     */
    public TaskProgress afterHeartbeat(
            int targetEpoch, Tasks target, Held held, @Nullable Tasks owned, StreamsRules rules) {
        Predicate<Tasks> hasRevoked = some -> rules.hasRevoked(owned != null, owned != null && owned.overlaps(some));
        if (hasReached(targetEpoch) || (state == State.UNREVOKED && !hasRevoked.test(revoking))) {
            return this;
        }
        Tasks wanted = target.minus(assigned);
        Tasks free = free(wanted, held, rules);
        // If roles change in place, a standby task stays until it becomes active, and an active task
        // becomes a standby task while the member revokes it.
        Tasks taken = assigned.minus(target)
                .filter(
                        task -> true,
                        task -> !(held.changesInPlace() && target.active().contains(task)));
        Tasks kept = assigned.minus(taken)
                .plus(free.filter(task -> false, task -> assigned.active().contains(task)));
        if (!taken.isEmpty() && !hasRevoked.test(taken)) {
            return enter(state == State.UNREVOKED ? epoch + 1 : epoch, State.UNREVOKED, kept, taken);
        }
        Tasks next = kept.plus(free).filter(task -> true, task -> !free.active().contains(task));
        return enter(targetEpoch, free.equals(wanted) ? State.STABLE : State.UNRELEASED, next, Tasks.NONE);
    }

    private Tasks free(Tasks wanted, Held held, StreamsRules rules) {
        Tasks ofOthers = held.changesInPlace() ? held.inProcess().minus(assigned) : held.inProcess();
        return wanted.filter(
                task -> held.isFree().test(task)
                        && rules.isFreeInProcess(ofOthers.standby().contains(task)),
                task -> rules.isFreeInProcess(
                        ofOthers.active().contains(task) || ofOthers.standby().contains(task)));
    }

    private TaskProgress enter(int nextEpoch, State next, Tasks nextAssigned, Tasks nextRevoking) {
        SortedMap<Task, Integer> epochs = new TreeMap<>();
        nextAssigned.plus(nextRevoking).active().forEach(task -> epochs.put(task, since.getOrDefault(task, nextEpoch)));
        return new TaskProgress(nextEpoch, epoch, next, nextAssigned, nextRevoking, epochs);
    }

    /** {@return the state of a static member that has left but will come back} */
    public TaskProgress leftTemporarily() {
        SortedMap<Task, Integer> epochs = new TreeMap<>();
        assigned.active().forEach(task -> epochs.put(task, JOIN));
        return new TaskProgress(LEAVE_STATIC, previousEpoch, state, assigned, Tasks.NONE, epochs);
    }

    /** {@return the state of a static member that has come back, and runs no tasks yet} */
    public TaskProgress back() {
        return new TaskProgress(JOIN, JOIN, state, assigned, revoking, since);
    }
}
