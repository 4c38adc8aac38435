package io.embeddedcluster.jms.internal.engine;

import io.embeddedcluster.internal.engine.live.JoinedStreams;
import io.embeddedcluster.internal.engine.live.LiveNodes;
import io.embeddedcluster.internal.engine.live.NodeProgram;
import io.embeddedcluster.internal.engine.live.NodeSlot;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.host.Stream;
import io.embeddedcluster.internal.host.StreamHandler;
import io.embeddedcluster.jms.internal.bridge.BrokerListener;
import io.embeddedcluster.jms.internal.bridge.BrokerSpec;
import io.embeddedcluster.jms.internal.bridge.MessageStep;
import io.embeddedcluster.jms.internal.bridge.QueueName;
import io.embeddedcluster.jms.internal.check.Term;
import io.embeddedcluster.jms.internal.library.LibraryBroker;
import io.embeddedcluster.jms.internal.pair.PairMember;
import io.embeddedcluster.jms.internal.pair.SilentPartner;
import io.embeddedcluster.jms.internal.wire.RelayedConnection;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The node in front of one run of a broker. It passes the connections of clients on while the broker is active, and refuses them otherwise.
 * A client of Artemis would wait half a minute on a connection that the node accepts and resets.
 *
 * <p>Threading: the event loop of the node. The threads of the broker call the methods of {@link BrokerListener}.
 */
final class BrokerNode implements NodeProgram, BrokerListener {

    /**
     * What stays the same for all runs of a broker.
     *
     * @param number 1 for the first broker
     * @param partner empty unless the broker replicates
     */
    record Seat(int number, NodeSlot<?> slot, LibraryBroker broker, ClusterPlan plan, Optional<Partner> partner) {}

    /** @param programPort the port of the own node at which the broker reaches its partner */
    record Partner(NodeName name, int port, int programPort) {}

    private final Host host;
    private final Seat seat;
    private final JmsHistory history;
    private final Runnable whenListening;
    private final Optional<PairMember> member;
    private final Map<Stream, RelayedConnection> clients = new LinkedHashMap<>();
    private volatile Term term;
    private volatile boolean isBooting = true;
    private boolean isBackup;
    private boolean isListening;

    /** 0 unless the broker is active. */
    private int innerPort;

    BrokerNode(Host host, Seat seat, JmsHistory history, Runnable whenListening) {
        this.host = host;
        this.seat = seat;
        this.history = history;
        this.whenListening = whenListening;
        this.term = newTerm();
        this.member = seat.partner().map(partner -> new PairMember(host, () -> resign("lost the lock")));
    }

    private Term newTerm() {
        return history.ledger.beginTerm(host.name().value(), history.operations);
    }

    @Override
    public void start() {
        host.network().listen(this::accept);
        seat.partner().ifPresent(partner -> member.orElseThrow().start(partner.name(), partner.programPort()));
        Optional<BrokerSpec.Pair> pair = seat.partner()
                .map(partner -> new BrokerSpec.Pair(
                        seat.number() == 1, partner.port(), partner.programPort(), member.orElseThrow()));
        seat.broker()
                .start(
                        new BrokerSpec(
                                host.name().value(),
                                host.network().port(),
                                seat.plan().queues(),
                                seat.plan().topics(),
                                seat.plan().config(),
                                seat.plan().logins(),
                                pair),
                        this);
    }

    private StreamHandler accept(Stream stream) {
        int port = innerPort;
        Function<StreamHandler, Stream> toBroker = handler -> host.network().connect(LiveNodes.ADDRESS, port, handler);
        if (!mayServe()) {
            stream.reset();
            return new Refused();
        }
        if (stream.isInternal()) {
            JoinedStreams fromPartner = JoinedStreams.join(stream, toBroker);
            SilentPartner.watch(host, fromPartner);
            return fromPartner;
        }
        RelayedConnection client = new RelayedConnection(host, stream, toBroker, term.admit(stream.peer()));
        clients.keySet().removeIf(earlier -> !earlier.isOpen());
        clients.put(stream, client);
        return client;
    }

    /** {@return whether the node had a connection of this peer} */
    boolean disconnect(String peer) {
        List<Stream> streams = clients.keySet().stream()
                .filter(stream -> stream.peer().equals(peer))
                .toList();
        streams.stream().map(clients::remove).forEach(RelayedConnection::reset);
        return !streams.isEmpty();
    }

    boolean isActive() {
        return isListening && mayServe();
    }

    private boolean mayServe() {
        return innerPort != 0 && member.map(PairMember::isHeld).orElse(true);
    }

    /** {@return whether the broker can take over without a loss} */
    boolean isBackup() {
        return isBackup;
    }

    /** {@return the term of the broker; empty unless the broker is active} */
    Optional<Term> term() {
        return Optional.of(term).filter(any -> isActive());
    }

    @Override
    public boolean isBooting() {
        return isBooting;
    }

    @Override
    public void activated(int port) {
        host.execute(() -> {
            resign("has started again");
            term = newTerm();
            innerPort = port;
            isBackup = false;
            isBooting = false;
            host.journal().record("broker-active", "");
            seat.slot().shutPorts(false, () -> host.execute(this::listening));
        });
    }

    private void listening() {
        isListening = true;
        whenListening.run();
    }

    @Override
    public void waiting(boolean canTakeOver) {
        host.execute(() -> {
            boolean isNews = innerPort != 0 || isBackup != canTakeOver;
            resign("has stopped serving");
            isBackup = canTakeOver;
            isBooting = false;
            if (isNews) {
                host.journal().record(canTakeOver ? "broker-backup" : "broker-waiting", "");
            }
        });
    }

    private void stopServing(String how) {
        term.end(how);
        if (innerPort != 0) {
            seat.slot().shutPorts(true, () -> {});
        }
        innerPort = 0;
        isListening = false;
    }

    /** The JDK would send the end of an ordinary close before it closes the port, so the clients get a reset. */
    private void resign(String how) {
        stopServing(how);
        List.copyOf(clients.values()).forEach(RelayedConnection::reset);
        clients.clear();
    }

    @Override
    public void failed(Throwable reason) {
        host.execute(() -> {
            resign("has failed");
            host.defect(reason);
        });
    }

    @Override
    public void step(MessageStep step) {
        history.ledger.step(term, step);
    }

    @Override
    public void prepared(String xid, List<MessageStep> steps) {
        history.ledger.prepared(xid, steps);
    }

    @Override
    public List<MessageStep> recovered(String xid) {
        return history.ledger.recovered(xid);
    }

    @Override
    public void deleted(QueueName queue) {
        history.ledger.deleted(term, queue);
    }

    // Reference jms#differences-from-production: an Artemis broker of a pair gets a send while it shuts down | can
    // confirm the send, although its backup lacks the message | resets the connection without a confirmation, unless
    // `gracefulShutdownEnabled` is set
    @Override
    public void shutdown(Runnable done) {
        stopServing("was shut down");
        if (member.isPresent() && !Boolean.parseBoolean(seat.plan().config().get("gracefulShutdownEnabled"))) {
            // While Artemis disconnects its clients, it can still confirm a send that its backup lacks.
            clients.values().forEach(RelayedConnection::stopConfirming);
        }
        seat.broker().stop(() -> host.execute(done));
    }

    @Override
    public void ended() {
        seat.broker().kill();
        resign("was killed");
    }

    private record Refused() implements StreamHandler {
        @Override
        public void onBytes(ByteBuffer bytes) {}

        @Override
        public void onClosed(String reason) {}
    }
}
