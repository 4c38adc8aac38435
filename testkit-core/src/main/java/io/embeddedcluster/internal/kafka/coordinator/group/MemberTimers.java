package io.embeddedcluster.internal.kafka.coordinator.group;

import io.embeddedcluster.internal.host.Timers;
import io.embeddedcluster.internal.kafka.coordinator.ShardContext;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The session timeouts and rebalance timeouts of the members of a group in which the coordinator assigns the work. */
public final class MemberTimers {

    private final ShardContext context;
    private final Consumer<String> expel;
    private final TreeMap<String, Timers.Timer> sessions = new TreeMap<>();
    private final TreeMap<String, Timers.Timer> rebalanceTimeouts = new TreeMap<>();

    /**
     * Makes the timers of a group without members.
     *
     * @param expel gets the id of each member that was too slow
     */
    public MemberTimers(ShardContext context, Consumer<String> expel) {
        this.context = context;
        this.expel = expel;
    }

    /** Restarts the session timeout of a member. */
    public void renewSession(String memberId, Duration timeout) {
        cancel(sessions.put(memberId, context.schedule(timeout, () -> expel.accept(memberId))));
    }

    /** Starts the rebalance timeout of a member: other members wait for it. A timeout that runs already continues. */
    public void startRebalanceTimeout(String memberId, Duration limit) {
        if (!rebalanceTimeouts.containsKey(memberId)) {
            rebalanceTimeouts.put(memberId, context.schedule(limit, () -> expel.accept(memberId)));
        }
    }

    /** The member has done its part of the rebalance in time. */
    public void stopRebalanceTimeout(String memberId) {
        cancel(rebalanceTimeouts.remove(memberId));
    }

    /** Stops the timeouts of a member that has left. */
    public void stop(String memberId) {
        cancel(sessions.remove(memberId));
        cancel(rebalanceTimeouts.remove(memberId));
    }

    /** Stops all timeouts. */
    public void end() {
        for (Map<String, Timers.Timer> running : List.of(sessions, rebalanceTimeouts)) {
            running.values().forEach(Timers.Timer::cancel);
            running.clear();
        }
    }

    private static void cancel(Timers.@Nullable Timer timer) {
        if (timer != null) {
            timer.cancel();
        }
    }
}
