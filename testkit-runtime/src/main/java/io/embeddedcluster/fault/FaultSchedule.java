package io.embeddedcluster.fault;

import java.time.Duration;

/**
 * A sequence of random faults from {@code faults().schedule(seed)}; the same seed gives the same faults. Only one fault
 * is active at a time. The next fault waits until all nodes run and have caught up. For Kafka, each partition has a
 * leader and all its replicas in sync, and the quorum has answered every broker. So a correct application loses no
 * record and makes progress.
 *
 * <p>Immutable: each method returns a new schedule. {@code toString} returns the code that creates the same schedule. The same seed repeats
 * the faults in the same order, but not their exact timing, which depends on how fast the cluster recovers.
 *
 * <p>Threading: as {@link ClusterFaults}.
 */
public interface FaultSchedule {

    /**
     * Adds kinds of faults, such as {@code KILL_LEADER}, from which the schedule chooses at random. A schedule to which no kind was added uses
     * each {@link FaultKind} that the cluster's engine supports.
     */
    FaultSchedule with(FaultKind... kinds);

    /**
     * Adds faults that a client library cannot hide by retrying, so that the error handling of your application runs. A schedule that has these
     * faults uses only the kinds that were added. After {@link #inOrder}, each
     * of these faults comes once, after the other kinds.
     */
    FaultSchedule withApplicationFaults(ApplicationFault... faults);

    /** Adds faults that kill the leader of a partition. */
    default FaultSchedule killLeaders() {
        return with(FaultKind.KILL_LEADER);
    }

    /** Adds faults that split a broker from all other nodes. */
    default FaultSchedule splits() {
        return with(FaultKind.SPLIT);
    }

    /**
     * Injects each of the given kinds of faults once, in this order, and then ends the schedule. The seed then selects
     * only the targets. The schedule skips a fault that the cluster cannot survive.
     *
     * @param kinds the kinds of faults; if there are none, the schedule injects nothing
     */
    FaultSchedule inOrder(FaultKind... kinds);

    /**
     * Injects only the faults at these positions of the schedule, so {@code only(2, 5)} repeats just the second and the fifth fault. A fault that
     * is left out keeps its time, and counts in {@link
     * Fault#timesFired}. So the remaining faults have the same targets as before, and a test that waits for a number of faults still ends.
     *
     * @param numbers the positions of the faults in the schedule, from 1; if there are none, the schedule leaves out all faults
     */
    FaultSchedule only(int... numbers);

    /**
     * Sets how long each fault lasts, and the shortest pause after it; 500 ms by default.
     *
     * @param time more than zero
     */
    FaultSchedule every(Duration time);

    /**
     * Sets how long the whole schedule takes at most if you start it with {@link #run()}; 10 seconds by default.
     *
     * @param time more than zero
     */
    FaultSchedule during(Duration time);

    /**
     * Starts the schedule and returns, so that the test continues while faults happen.
     *
     * @return the running schedule as one fault. {@code close()} ends the schedule, and returns when all faults are removed and all
     *     replicas are in sync again. It throws an {@link IllegalStateException} if an {@link ApplicationFault} could not act
     * @throws UnsupportedOperationException if the cluster's engine cannot inject one of the kinds that were added
     */
    Fault start();

    /**
     * Runs the whole schedule, and returns when all faults are removed and all replicas are in sync again.
     *
     * @throws IllegalArgumentException if the schedule would end before its first fault
     */
    void run();
}
