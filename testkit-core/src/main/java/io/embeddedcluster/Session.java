package io.embeddedcluster;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.engine.kafka.Ensemble;
import io.embeddedcluster.internal.engine.kafka.KafkaEngine;
import io.embeddedcluster.internal.engine.kafka.SessionClient;
import io.embeddedcluster.internal.engine.kafka.SessionState;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.world.ClusterStateException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * A handle to one session of the ensemble. A test can look at it and disturb it. Brokers have sessions, too.
 *
 * <pre>{@code
 * Session session = cluster.session(zooKeeper.getSessionId());
 * session.disconnect(); // the client connects again, and keeps this session
 * session.expire();     // the client learns that its session has expired
 * }</pre>
 *
 * <p>A handle stays valid after the end of the session, but then has nothing to show. Two handles of the same session are equal.
 *
 * <p>Threading: any thread.
 */
public final class Session {

    private final Cluster cluster;
    private final KafkaEngine engine;
    private final Ensemble ensemble;
    private final long id;
    private final Duration timeout;

    Session(Cluster cluster, KafkaEngine engine, SessionState state) {
        this.cluster = cluster;
        this.engine = engine;
        this.ensemble = engine.ensemble();
        this.id = state.id();
        this.timeout = state.timeout();
    }

    static List<Session> all(Cluster cluster, KafkaEngine engine) {
        engine.requireOpen(EngineCapability.SESSIONS, "a list of sessions");
        return engine.ensemble().sessions().stream()
                .map(state -> new Session(cluster, engine, state))
                .toList();
    }

    static Session withId(Cluster cluster, KafkaEngine engine, long id) {
        return engine.ensemble()
                .session(id)
                .map(state -> new Session(cluster, engine, state))
                .orElseThrow(() -> new IllegalArgumentException("session 0x" + Long.toHexString(id)
                        + " is not open (expected: one of " + cluster.sessions() + ")"));
    }

    /** {@return the id, which {@code getSessionId()} of the client also returns} */
    public long id() {
        return id;
    }

    /** {@return the negotiated timeout at the moment when this handle was made} */
    public Duration timeout() {
        return timeout;
    }

    /** {@return whether the session is still open} */
    public boolean isOpen() {
        return ensemble.session(id).isPresent();
    }

    /** {@return the server of the client; empty if the client is not connected} */
    public Optional<QuorumNode> server() {
        OptionalInt server = ensemble.serverOf(id);
        return server.isEmpty() ? Optional.empty() : Optional.of(cluster.quorumNode(server.getAsInt()));
    }

    /** {@return the client, for example {@code broker-2} or {@code client 127.0.0.1:40112}; empty if it is not connected} */
    public Optional<String> client() {
        return ensemble.client(id).map(SessionClient::peer);
    }

    /** {@return the paths of the session's ephemeral znodes, in order; empty after the end of the session} */
    public List<String> ephemerals() {
        return ensemble.session(id).map(SessionState::ephemerals).orElse(List.of());
    }

    /** {@return the watches of the session, sorted by path; empty if the client is not connected} */
    public List<WatchView> watches() {
        return ensemble.client(id).map(SessionClient::watches).orElse(List.of()).stream()
                .map(watch -> new WatchView(
                        watch.path(), WatchView.Kind.valueOf(watch.kind().name())))
                .toList();
    }

    /**
     * Ends the session at once, as if the client had been silent for the whole timeout. The ephemeral znodes disappear, and the client
     * learns that its session has expired when it connects again. Waits for a leader if there is none. Returns when the leader has ended
     * the session and no serving quorum node has it any more.
     *
     * @throws IllegalStateException if the session has ended already
     * @throws ClusterStateException if the session has not ended within 30 seconds, because the ensemble has no leader
     * @throws UnsupportedOperationException if the cluster's engine cannot end sessions; the message names the capability
     */
    public void expire() {
        require("expiry of");
        if (ensemble.leader().isPresent()) {
            requireOpen();
        }
        journal("session-expire", "");
        cluster.await().until(this + " is over", () -> ensemble.expire(id));
    }

    /**
     * Resets the connection of the client. The client connects again, to this server or another one, and keeps its session.
     *
     * @throws IllegalStateException if the client is not connected
     * @throws UnsupportedOperationException if the cluster's engine cannot reset the connection; the message names the capability
     */
    public void disconnect() {
        require("disconnection of");
        if (!ensemble.disconnect(id)) {
            throw new IllegalStateException(this + " has no connected client to disconnect");
        }
        journal("session-disconnect", "");
    }

    /**
     * Cuts the client off from all quorum nodes until the fault is closed. Its connection stays open, but no data passes in either
     * direction. If the client opens another connection with this session, the fault also holds that one. When the fault is closed, the
     * held data arrives. If the fault lasts longer than the session's timeout, the session expires.
     *
     * @return the fault, which counts what it has held back. It need not fire, because the client decides when it sends a ping
     * @throws IllegalStateException if the session has ended
     * @throws UnsupportedOperationException if the cluster's engine cannot hold sessions; the message names the capability
     */
    public Fault hold() {
        require("hold of");
        requireOpen();
        return ClusterParts.of(cluster)
                .active()
                .add("hold " + this, ensemble.hold(id))
                .mayNotFire();
    }

    /**
     * Moves the client to another quorum node. All other nodes close its connection and refuse it until it has connected there. Does
     * nothing if the client is connected there already.
     *
     * @throws IllegalStateException if the session has ended, or the quorum node is down
     * @throws IllegalArgumentException if the quorum node does not belong to this cluster
     * @throws ClusterStateException if the client has not connected there within 30 seconds
     * @throws UnsupportedOperationException if the cluster's engine cannot move sessions; the message names the capability
     */
    public void moveTo(QuorumNode target) {
        require("move of");
        if (!cluster.quorum().contains(target)) {
            throw new IllegalArgumentException(target + " is not a quorum node of this cluster");
        }
        requireOpen();
        if (!target.isRunning()) {
            throw new IllegalStateException(target + " is down, and " + this + " cannot move there");
        }
        journal("session-move", " to=" + target);
        ensemble.admitOnlyAt(id, target.id());
        try {
            cluster.await().until(this + " is over or has moved to " + target, () -> !isOpen() || isAt(target));
        } finally {
            ensemble.admitAnywhere(id);
        }
        requireOpen();
    }

    private boolean isAt(QuorumNode target) {
        return server().filter(target::equals).isPresent();
    }

    private void require(String what) {
        engine.require(EngineCapability.SESSION_FAULTS, what + " " + this);
    }

    private void requireOpen() {
        if (!isOpen()) {
            throw new IllegalStateException(this + " is over");
        }
    }

    private void journal(String kind, String detail) {
        cluster.record(kind, "session=0x" + Long.toHexString(id) + detail);
    }

    /** {@return the session in one line} */
    String describe() {
        String where = server().map(QuorumNode::name).orElse("none");
        return this + " timeout=" + timeout.toMillis() + "ms server=" + where
                + client().map(peer -> " client=" + peer.replace("client ", "")).orElse("") + " watches="
                + watches().size() + " ephemerals=" + ephemerals();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Session session && session.id == id && session.cluster == cluster;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(id);
    }

    @Override
    public String toString() {
        return "session 0x" + Long.toHexString(id);
    }
}
