package io.embeddedcluster.redis.internal.node;

import io.embeddedcluster.redis.internal.command.ClientState;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Lets requests wait while the server must not change its data, or must not serve clients at all. */
final class Pause {

    /** Why requests wait. */
    enum Reason {
        /** A client has sent {@code CLIENT PAUSE}. */
        CLIENT,
        /** A replica is about to take over. */
        FAILOVER,
        /** {@code MIGRATE} waits for another server. */
        MIGRATION,
        /** {@code SAVE} waits for the disk. */
        SNAPSHOT,
        /** A long script runs beside the event loop. */
        SCRIPT,
        /** The server writes its last snapshot. */
        SHUTDOWN
    }

    /** Each reason, and whether reads wait, too. */
    private final Map<Reason, Boolean> reasons = new EnumMap<>(Reason.class);

    private final List<Waiting> waiting = new ArrayList<>();

    private record Waiting(ClientState client, Runnable request) {}

    /** @param isForReads whether reads wait, too */
    void begin(Reason reason, boolean isForReads) {
        reasons.put(reason, isForReads);
    }

    /** Runs the requests that have waited, if there is no other reason to wait. */
    void end(Reason reason) {
        if (reasons.remove(reason) != null) {
            List<Waiting> ready = List.copyOf(waiting);
            waiting.clear();
            ready.forEach(one -> one.request.run());
        }
    }

    /** Lets writes wait for a failover, or ends that. */
    void pauseWrites(boolean isPaused) {
        set(Reason.FAILOVER, isPaused);
    }

    /** Begins or ends a pause of the server itself. Only a failover lets reads go on. */
    void set(Reason reason, boolean isPaused) {
        if (isPaused) {
            begin(reason, reason != Reason.FAILOVER);
        } else {
            end(reason);
        }
    }

    /** {@return whether the data must not change} */
    boolean isActive() {
        return !reasons.isEmpty();
    }

    boolean isFor(Reason reason) {
        return reasons.containsKey(reason);
    }

    /** {@return whether a request must wait} */
    boolean holds(boolean isWrite) {
        return isWrite ? isActive() : reasons.containsValue(true);
    }

    /** Runs a request at the end of the pause. */
    void add(ClientState client, Runnable request) {
        waiting.add(new Waiting(client, request));
    }

    /** {@return whether a request of the client waits} */
    boolean isWaiting(ClientState client) {
        return waiting.stream().anyMatch(one -> one.client.equals(client));
    }

    /** Forgets the request of a client whose connection has ended. */
    void forget(ClientState client) {
        waiting.removeIf(one -> one.client.equals(client));
    }
}
