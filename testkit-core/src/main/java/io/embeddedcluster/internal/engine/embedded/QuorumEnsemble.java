package io.embeddedcluster.internal.engine.embedded;

import io.embeddedcluster.internal.engine.CatchUp;
import io.embeddedcluster.internal.engine.InjectedFault;
import io.embeddedcluster.internal.engine.kafka.Ensemble;
import io.embeddedcluster.internal.engine.kafka.SessionClient;
import io.embeddedcluster.internal.engine.kafka.SessionState;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.zookeeper.QuorumServer;
import io.embeddedcluster.internal.zookeeper.handler.EnsembleConfig;
import io.embeddedcluster.internal.zookeeper.server.ClientStatus;
import io.embeddedcluster.internal.zookeeper.server.SessionStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;

/** The state and the sessions of our quorum nodes. Threading: any thread but an event loop. */
final class QuorumEnsemble implements Ensemble {

    private final EmbeddedNodes running;
    private final EnsembleSessions sessions;

    QuorumEnsemble(EmbeddedNodes running) {
        this.running = running;
        this.sessions = running.sessions();
    }

    @Override
    public OptionalInt leader() {
        return optional(running.quorumLeaderId());
    }

    @Override
    public Optional<CatchUp.Positions> positions() {
        return running.quorumLeaderId().flatMap(leader -> {
            NodeName name = running.quorumNode(leader).name();
            return ask(leader, name, server -> new Lead(server.lastZxid(), server.ensemble()))
                    .flatMap(lead -> positions(name, lead));
        });
    }

    private record Lead(long zxid, EnsembleConfig config) {}

    private Optional<CatchUp.Positions> positions(NodeName leader, Lead lead) {
        List<Long> zxids = lead.config().members().keySet().stream()
                .filter(member -> member >= 1 && member <= running.quorum().size()) // reconfig can name any server
                .flatMap(member -> ask(member, leader, QuorumServer::lastZxid).stream())
                .toList();
        return Optional.of(new CatchUp.Positions(lead.zxid(), zxids))
                .filter(any -> zxids.size() == lead.config().members().size());
    }

    /** {@return the answer of a node; empty unless the node serves under this leader} */
    private <T> Optional<T> ask(int node, NodeName leader, Function<QuorumServer, T> question) {
        return running.quorumNode(node)
                .ask(
                        "show its zxid",
                        program -> Optional.of(program.server())
                                .filter(server -> leader.equals(server.leader()))
                                .map(question))
                .flatMap(answer -> answer);
    }

    private static OptionalInt optional(Optional<Integer> node) {
        return node.map(OptionalInt::of).orElse(OptionalInt.empty());
    }

    @Override
    public Optional<String> znodes() {
        return EnsembleSessions.bestInformed(running.quorum(), "show its znodes", QuorumServer::znodes);
    }

    @Override
    public List<SessionState> sessions() {
        return sessions.all().stream().map(QuorumEnsemble::state).toList();
    }

    @Override
    public Optional<SessionState> session(long id) {
        return sessions.find(id).map(QuorumEnsemble::state);
    }

    private static SessionState state(SessionStatus status) {
        return new SessionState(status.id(), Duration.ofMillis(status.timeoutMillis()), status.ephemerals());
    }

    @Override
    public OptionalInt serverOf(long session) {
        return optional(sessions.serverOf(session));
    }

    @Override
    public Optional<SessionClient> client(long session) {
        return sessions.client(session).map(QuorumEnsemble::client);
    }

    private static SessionClient client(ClientStatus status) {
        return new SessionClient(
                status.peer(),
                status.watches().stream()
                        .map(watch -> new SessionClient.Watch(
                                watch.path(),
                                SessionClient.WatchKind.valueOf(watch.type().name())))
                        .toList());
    }

    @Override
    public boolean expire(long session) {
        return sessions.expire(session);
    }

    @Override
    public boolean disconnect(long session) {
        return sessions.reset(session);
    }

    @Override
    public InjectedFault hold(long session) {
        EnsembleSessions.Hold hold = sessions.hold(session);
        return InjectedFault.of(hold::count, hold::release);
    }

    @Override
    public void admitOnlyAt(long session, int node) {
        sessions.admitOnlyAt(session, node);
    }

    @Override
    public void admitAnywhere(long session) {
        sessions.admitAnywhere(session);
    }
}
