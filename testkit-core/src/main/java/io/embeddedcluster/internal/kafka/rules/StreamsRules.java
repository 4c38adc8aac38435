package io.embeddedcluster.internal.kafka.rules;

/**
 * The decisions of coordinators on which Kafka's guarantees for streams groups depend. Each has its own method, so that a simulation can
 * break it.
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-1071%3A+Streams+Rebalance+Protocol KIP-1071
 */
public class StreamsRules {
    /** Creates Kafka's rules. */
    public StreamsRules() {}

    /** {@return whether a member may get a task: not while a member of its process has the task in another role} */
    public boolean isFreeInProcess(boolean isHeldInProcess) {
        return !isHeldInProcess;
    }

    /** {@return whether the assignor may plan a standby task for a process} */
    public boolean mayPlanStandby(boolean hasTask) {
        return !hasTask;
    }

    /** {@return whether a member has revoked tasks: only if it lists its tasks, and these tasks are not among them} */
    public boolean hasRevoked(boolean listsTasks, boolean listsRevokedTask) {
        return listsTasks && !listsRevokedTask;
    }

    /** {@return whether the group epoch rises when a member has left, so that other members get its tasks} */
    public boolean raisesEpochAfterLeave() {
        return true;
    }

    /** {@return whether the answer to a heartbeat lists the tasks of the member} */
    public boolean sendsTasks(boolean joins, boolean haveTasksChanged) {
        return joins || haveTasksChanged;
    }

    /** {@return whether a new coordinator starts the session timeouts of the members that it finds in the log} */
    public boolean startsSessionsAfterLoad() {
        return true;
    }
}
