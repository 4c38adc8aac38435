package io.embeddedcluster.redis.internal.replication;

import io.embeddedcluster.internal.host.Timers;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Hands the role of this master to a replica, without the loss of a write. Writes wait until the replica has all data. Then this server follows
 * the replica.
 */
final class Handover {

    /**
     * What the user wants.
     *
     * @param target the new master; empty for the first replica that has all data
     * @param timeout after which the handover ends; zero means never
     * @param isForced whether the target takes over at the end of this time, although it does not have all data
     * @param pauseWrites lets writes wait, or ends that
     */
    record Plan(Optional<ReplicaLink> target, Duration timeout, boolean isForced, Consumer<Boolean> pauseWrites) {}

    private final Timers timers;
    private final Replication replication;
    private @Nullable Plan plan;

    Handover(Timers timers, Replication replication) {
        this.timers = timers;
        this.replication = replication;
    }

    boolean isActive() {
        return plan != null;
    }

    void begin(Plan wanted) {
        plan = wanted;
        wanted.pauseWrites().accept(true);
        if (!wanted.timeout().isZero()) {
            timers.schedule(wanted.timeout(), () -> timedOut(wanted));
        }
        replication.askForConfirmation();
        proceed();
    }

    private void timedOut(Plan late) {
        if (late.equals(plan)) {
            if (late.isForced()) {
                late.target().ifPresent(this::handOver);
            } else {
                end();
            }
        }
    }

    /** Ends the handover. Writes continue. */
    void end() {
        Plan ended = plan;
        plan = null;
        if (ended != null) {
            ended.pauseWrites().accept(false);
        }
    }

    /** Must be called when a replica has got more data. */
    void proceed() {
        Plan present = plan;
        if (present != null) {
            replication.replicas().stream()
                    .filter(replica ->
                            present.target().isEmpty() || present.target().get().equals(replica))
                    .filter(replica -> replica.isOnline() && replica.confirmedOffset() >= replication.offset())
                    .findFirst()
                    .ifPresent(this::handOver);
        }
    }

    // Reference redis#cluster-and-sentinels: `FAILOVER` turns a master into a replica of its successor. If the old
    // master then cannot reach this successor, it stays a replica in the testkit. In Redis, it becomes a master again.
    private void handOver(ReplicaLink replica) {
        replication.follow(replica.host(), (int) replica.port(), true);
        // The writes that have waited now get an error.
        end();
    }
}
