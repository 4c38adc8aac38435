package io.embeddedcluster.internal.engine.real;

import io.embeddedcluster.internal.engine.CatchUp;
import io.embeddedcluster.internal.engine.InjectedFault;
import io.embeddedcluster.internal.engine.admin.BrokerAdmin;
import io.embeddedcluster.internal.engine.kafka.Ensemble;
import io.embeddedcluster.internal.engine.kafka.SessionClient;
import io.embeddedcluster.internal.engine.kafka.SessionState;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** The controllers of a KRaft cluster. They have a leader, but neither znodes nor sessions. Threading: any thread but an event loop. */
record Controllers(BrokerAdmin admin) implements Ensemble {

    @Override
    public OptionalInt leader() {
        return admin.ask(admin.client().describeMetadataQuorum().quorumInfo())
                .map(quorum -> OptionalInt.of(ServerConfigs.quorumNode(quorum.leaderId())))
                .orElse(OptionalInt.empty());
    }

    @Override
    public Optional<CatchUp.Positions> positions() {
        throw new UnsupportedOperationException("a wait for the data of real controllers is not supported"
                + " (expected: await().isRecovered(), which waits for the brokers)");
    }

    @Override
    public Optional<String> znodes() {
        return Optional.empty();
    }

    @Override
    public List<SessionState> sessions() {
        return List.of();
    }

    @Override
    public Optional<SessionState> session(long id) {
        return Optional.empty();
    }

    @Override
    public OptionalInt serverOf(long session) {
        return OptionalInt.empty();
    }

    @Override
    public Optional<SessionClient> client(long session) {
        return Optional.empty();
    }

    @Override
    public boolean expire(long session) {
        return false;
    }

    @Override
    public boolean disconnect(long session) {
        return false;
    }

    @Override
    public InjectedFault hold(long session) {
        throw noSessions();
    }

    @Override
    public void admitOnlyAt(long session, int node) {
        throw noSessions();
    }

    @Override
    public void admitAnywhere(long session) {
        throw noSessions();
    }

    private static UnsupportedOperationException noSessions() {
        return new UnsupportedOperationException("controllers have no sessions of ZooKeeper clients");
    }
}
