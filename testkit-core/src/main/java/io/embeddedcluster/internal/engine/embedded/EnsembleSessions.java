package io.embeddedcluster.internal.engine.embedded;

import io.embeddedcluster.internal.engine.live.NodeSlot;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.zookeeper.QuorumServer;
import io.embeddedcluster.internal.zookeeper.ServerMode;
import io.embeddedcluster.internal.zookeeper.config.QuorumName;
import io.embeddedcluster.internal.zookeeper.gate.SessionHold;
import io.embeddedcluster.internal.zookeeper.gate.SessionHolds;
import io.embeddedcluster.internal.zookeeper.server.ClientStatus;
import io.embeddedcluster.internal.zookeeper.server.SessionControl;
import io.embeddedcluster.internal.zookeeper.server.SessionStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The sessions of one ensemble, and the faults that a test injects into them. Rules at the edges of the quorum nodes refuse clients, also
 * after a server restarts. To end a session or a connection, this class asks the servers.
 *
 * <p>Threading: any thread but an event loop.
 */
public final class EnsembleSessions {

    private final List<NodeSlot<QuorumProgram>> quorum;
    private final SessionHolds holds = new SessionHolds();
    private final Map<Long, Move> moves = new ConcurrentSkipListMap<>();

    /** Creates this object for the sessions on these nodes. The list may still be empty, and may grow later. */
    EnsembleSessions(List<NodeSlot<QuorumProgram>> quorum) {
        this.quorum = quorum;
    }

    /** {@return the sessions that the test holds; all servers of the ensemble share them} */
    SessionHolds holds() {
        return holds;
    }

    /** Installs the active rules also at a new node. */
    void joins(NodeSlot<QuorumProgram> added) {
        moves.values().forEach(move -> move.refuseAt(added));
    }

    /** {@return all open sessions, sorted by id, from the answering server with the newest state} */
    public List<SessionStatus> all() {
        return bestInformed(
                        quorum, "list its sessions", server -> server.sessions().all())
                .orElse(List.of());
    }

    /** {@return a session; empty if it is not open} */
    public Optional<SessionStatus> find(long session) {
        return bestInformed(
                        quorum,
                        "describe a session",
                        server -> server.sessions().find(session))
                .flatMap(found -> found);
    }

    /** {@return the answer of the server with the highest zxid; empty if no server answers} */
    static <T> Optional<T> bestInformed(
            List<NodeSlot<QuorumProgram>> quorum, String what, Function<QuorumServer, T> question) {
        record Answer<T>(long zxid, T value) {}
        return quorum.stream()
                .flatMap(slot -> slot
                        .ask(
                                what,
                                program -> new Answer<>(program.server().lastZxid(), question.apply(program.server())))
                        .stream())
                .max(Comparator.comparingLong(Answer::zxid))
                .map(Answer::value);
    }

    /** {@return the node id of the server to which the client of a session is connected; empty if the client is not connected} */
    public Optional<Integer> serverOf(long session) {
        for (int id = 1; id <= quorum.size(); id++) {
            if (client(id, session).isPresent()) {
                return Optional.of(id);
            }
        }
        return Optional.empty();
    }

    /** {@return the client of a session; empty if the client is not connected} */
    public Optional<ClientStatus> client(long session) {
        return serverOf(session).flatMap(id -> client(id, session));
    }

    private Optional<ClientStatus> client(int id, long session) {
        return quorum.get(id - 1)
                .ask(
                        "describe the client of a session",
                        program -> program.server().sessions().client(session))
                .flatMap(client -> client);
    }

    /**
     * Asks the leader to end a session. A follower that lags may not know the session yet, so the answers of followers alone prove nothing.
     *
     * @return whether the session is over on all serving servers, and the leader is one of them
     */
    public boolean expire(long session) {
        onEach(sessions -> sessions.expire(session));
        boolean isOverForTheLeader = false;
        for (NodeSlot<QuorumProgram> slot : quorum) {
            Optional<Knowledge> known =
                    slot.ask("say whether a session is over", program -> Knowledge.of(program.server(), session));
            if (known.filter(Knowledge::isServing).isPresent()) {
                if (known.get().hasSession()) {
                    return false;
                }
                isOverForTheLeader |= known.get().isLeading();
            }
        }
        return isOverForTheLeader;
    }

    /** Whether a server knows a session, and how reliable its answer is. */
    private record Knowledge(boolean isServing, boolean isLeading, boolean hasSession) {

        static Knowledge of(QuorumServer server, long session) {
            return new Knowledge(
                    server.isServing(),
                    server.mode() == ServerMode.LEADER || server.mode() == ServerMode.STANDALONE,
                    server.sessions().find(session).isPresent());
        }
    }

    /**
     * Resets the connection of a session.
     *
     * @return whether the session had a connection
     */
    public boolean reset(long session) {
        List<Boolean> answers = new ArrayList<>();
        onEach(sessions -> answers.add(sessions.reset(session)));
        return answers.contains(true);
    }

    /** Stops all data between the client of a session and all servers, until the hold is released. */
    public Hold hold(long session) {
        SessionHold rule = new SessionHold(session);
        holds.add(rule);
        reviewGates();
        return new Hold(rule);
    }

    // This also waits until each server has finished the task that it ran when the holds changed.
    private void reviewGates() {
        onEachServer(server -> server.gates().openReleased());
    }

    /** Makes all servers but one refuse the client of a session. This replaces an earlier call for the same session. */
    public void admitOnlyAt(long session, int nodeId) {
        admitAnywhere(session);
        Move move = new Move(session, QuorumName.beside(quorum.getFirst().name(), nodeId));
        moves.put(session, move);
        quorum.forEach(move::refuseAt);
    }

    /** Makes all servers accept the client of a session again. */
    public void admitAnywhere(long session) {
        Move move = moves.remove(session);
        if (move != null) {
            move.end();
        }
    }

    private void onEach(Consumer<SessionControl> action) {
        onEachServer(server -> action.accept(server.sessions()));
    }

    private void onEachServer(Consumer<QuorumServer> action) {
        quorum.forEach(slot -> onServer(slot, action));
    }

    private static void onServer(NodeSlot<QuorumProgram> slot, Consumer<QuorumServer> action) {
        slot.ask("change a session", program -> {
            action.accept(program.server());
            return true;
        });
    }

    /** The hold of one session. */
    public final class Hold {

        private final SessionHold rule;

        private Hold(SessionHold rule) {
            this.rule = rule;
        }

        /** {@return how many pieces of data were held back so far} */
        public long count() {
            return rule.heldCount();
        }

        /** Lets the data pass again, unless the session has another hold. A second call does nothing. */
        public void release() {
            if (holds.remove(rule)) {
                reviewGates();
            }
        }
    }

    /** Moves the client of one session to one server: all other servers refuse it. */
    private static final class Move {

        private final SessionRefusal rule;
        private final NodeName target;
        private final List<Runnable> removals = new CopyOnWriteArrayList<>();

        Move(long session, NodeName target) {
            this.rule = new SessionRefusal(session);
            this.target = target;
        }

        void refuseAt(NodeSlot<QuorumProgram> slot) {
            if (!slot.name().equals(target)) {
                removals.add(slot.edge().install("move of a session to " + target, rule));
                onServer(slot, server -> server.sessions().close(rule.session(), rule.reason()));
            }
        }

        void end() {
            removals.forEach(Runnable::run);
        }
    }
}
