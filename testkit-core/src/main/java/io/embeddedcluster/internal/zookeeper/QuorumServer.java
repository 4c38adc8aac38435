package io.embeddedcluster.internal.zookeeper;

import io.embeddedcluster.internal.catalog.StoredValues;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.judge.promise.TermStarted;
import io.embeddedcluster.internal.judge.promise.ZxidAcknowledged;
import io.embeddedcluster.internal.observer.ClusterObserver;
import io.embeddedcluster.internal.observer.NodeObserver;
import io.embeddedcluster.internal.raft.Membership;
import io.embeddedcluster.internal.raft.RaftNode;
import io.embeddedcluster.internal.raft.RaftRole;
import io.embeddedcluster.internal.raft.StateMachine;
import io.embeddedcluster.internal.zookeeper.config.EnsembleMembership;
import io.embeddedcluster.internal.zookeeper.config.QuorumSpec;
import io.embeddedcluster.internal.zookeeper.gate.ClientGates;
import io.embeddedcluster.internal.zookeeper.gate.SessionHolds;
import io.embeddedcluster.internal.zookeeper.handler.EnsembleConfig;
import io.embeddedcluster.internal.zookeeper.handler.EnsembleMember;
import io.embeddedcluster.internal.zookeeper.handler.Handlers;
import io.embeddedcluster.internal.zookeeper.handler.WriteResult;
import io.embeddedcluster.internal.zookeeper.operator.FourLetterWords;
import io.embeddedcluster.internal.zookeeper.operator.ServerStatistics;
import io.embeddedcluster.internal.zookeeper.operator.ServerView;
import io.embeddedcluster.internal.zookeeper.replicated.AppliedCommand;
import io.embeddedcluster.internal.zookeeper.replicated.Command;
import io.embeddedcluster.internal.zookeeper.replicated.CommandEntry;
import io.embeddedcluster.internal.zookeeper.replicated.CommandForwarder;
import io.embeddedcluster.internal.zookeeper.replicated.ForwarderIds;
import io.embeddedcluster.internal.zookeeper.replicated.PeerMessage;
import io.embeddedcluster.internal.zookeeper.replicated.QuorumRules;
import io.embeddedcluster.internal.zookeeper.replicated.Reconfigurations;
import io.embeddedcluster.internal.zookeeper.replicated.ReplicatedState;
import io.embeddedcluster.internal.zookeeper.replicated.ZkLeader;
import io.embeddedcluster.internal.zookeeper.server.ClientConnections;
import io.embeddedcluster.internal.zookeeper.server.ClientProtocol;
import io.embeddedcluster.internal.zookeeper.server.ClientService;
import io.embeddedcluster.internal.zookeeper.server.ConnectionObserver;
import io.embeddedcluster.internal.zookeeper.server.Handshake;
import io.embeddedcluster.internal.zookeeper.server.OrphanedSessions;
import io.embeddedcluster.internal.zookeeper.server.ReadOnlyMode;
import io.embeddedcluster.internal.zookeeper.server.ServerContext;
import io.embeddedcluster.internal.zookeeper.server.SessionControl;
import io.embeddedcluster.internal.zookeeper.server.TreeLimit;
import io.embeddedcluster.internal.zookeeper.session.ServerSession;
import io.embeddedcluster.internal.zookeeper.session.SessionExpiry;
import io.embeddedcluster.internal.zookeeper.tree.TreeChange;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One ZooKeeper server of an ensemble, which uses Raft to agree with the other servers.
 *
 * <p>It serves clients while it is the leader or follows one, and has applied everything that was committed before this
 * leader's term. When it loses its leader, it closes all client connections. So the clients look for another server, and know
 * that a request without a reply may or may not have been carried out.
 *
 * <p>If {@code readonlymode.enabled} is set, a server without a leader serves reads.
 *
 * <p>Threading: the node's event loop, for every method.
 *
 * @spec https://zookeeper.apache.org/doc/r3.9.4/zookeeperInternals.html ZooKeeper Internals
 */
public final class QuorumServer {

    private final QuorumSpec spec;
    private final Host host;
    private final ReplicatedState state;
    private final ClientService service;
    private final ClientGates gates;
    private final ClientConnections connections;
    private final ReadOnlyMode readOnly;
    private final ClientProtocol protocol;
    private final RaftNode raft;
    private final LeaderChannel leaderChannel;
    private final NodeObserver observer;
    private final ForwarderIds forwarderIds;
    private RaftRole role = RaftRole.FOLLOWER;
    private long term;
    private @Nullable NodeName leader;
    private boolean stopping;

    /** Creates a server without observers, which has not started. */
    public QuorumServer(QuorumSpec spec, Host host) {
        this(spec, host, List.of(), new SessionHolds());
    }

    /**
     * Creates a server that has not started.
     *
     * @param observers get the promises to clients and the applied entries
     * @param holds the sessions whose clients a test has cut off, the same for all servers of the ensemble
     */
    public QuorumServer(QuorumSpec spec, Host host, List<? extends ClusterObserver> observers, SessionHolds holds) {
        this(spec, host, observers, holds, new QuorumRules());
    }

    /** Creates a server with other rules than ZooKeeper's, so that a test can show what goes wrong without a rule. */
    QuorumServer(
            QuorumSpec spec,
            Host host,
            List<? extends ClusterObserver> observers,
            SessionHolds holds,
            QuorumRules rules) {
        this.observer = new NodeObserver(host, observers);
        this.spec = spec;
        this.host = host;
        this.forwarderIds = new ForwarderIds(spec.serverId());
        Handlers handlers = new Handlers(spec.config().operationRules());
        this.state = new ReplicatedState(
                spec.membership().getBytes(StandardCharsets.UTF_8),
                handlers,
                rules,
                remark -> host.journal().record("quorum-remark", remark));
        ServerStatistics statistics = new ServerStatistics();
        this.service = new ClientService(rules, host.clock(), statistics);
        this.gates = new ClientGates(host, holds);
        OrphanedSessions orphans = new OrphanedSessions(host, service, spec.endsOrphansEarly());
        int serverCount = spec.members().size();
        this.connections = new ClientConnections(host, spec.config(), statistics, orphans, serverCount);
        this.readOnly = new ReadOnlyMode(spec, host, service, state, connections);
        this.protocol = new ClientProtocol(
                new ServerContext(
                        host, service, state, handlers, connections.watches(), new TreeLimit(host, serverCount)),
                new FourLetterWords(
                        new OperatorView(spec, host, state, service, connections, this),
                        spec.config().fourLetterWords(),
                        spec.config().readOnlyMode()),
                new Handshake(spec, host, service, state, connections));
        this.raft = new RaftNode(spec.raft(), rules.raft(), host, new Machine(rules));
        this.leaderChannel = new LeaderChannel(host, raft, service);
    }

    /**
     * Gives each later connection of a client an observer from this supplier. Connections of other nodes get none.
     *
     * @return this server
     */
    public QuorumServer showTo(Supplier<ConnectionObserver> observers) {
        protocol.showTo(observers);
        return this;
    }

    /** Joins the ensemble, and accepts client connections. */
    public void start() {
        raft.onApplicationMessage(leaderChannel::onPeerMessage);
        raft.start();
        host.network().listen(stream -> gates.accept(stream, gate -> connections.accept(protocol, gate)));
        updateService("start");
        host.timers().scheduleLoosely(spec.config().tick().dividedBy(2), this::onHalfTick);
    }

    /**
     * Shuts down in order: transfers leadership if this server is the leader, closes the client connections, then leaves the
     * ensemble.
     *
     * @param whenDone runs at the end, at the latest after three election timeouts
     */
    public void shutdown(Runnable whenDone) {
        if (role == RaftRole.LEADER && !spec.isStandalone()) {
            raft.transferLeadership();
        }
        Duration limit = spec.raft().electionTimeoutMax().multipliedBy(3);
        awaitHandover(host.clock().nanos() + limit.toNanos(), whenDone);
    }

    private void awaitHandover(long deadlineNanos, Runnable whenDone) {
        boolean leads = role == RaftRole.LEADER && !spec.isStandalone();
        if (leads && host.clock().nanos() < deadlineNanos) {
            host.timers().schedule(Duration.ofMillis(2), () -> awaitHandover(deadlineNanos, whenDone));
            return;
        }
        stopping = true;
        updateService("shutdown");
        connections.closeAll("shutdown");
        raft.stop();
        whenDone.run();
    }

    /** {@return the present mode of this server} */
    public ServerMode mode() {
        if (service.forwarder() == null) {
            return service.isReadOnly() ? ServerMode.READ_ONLY : ServerMode.LOOKING;
        }
        if (spec.isStandalone()) {
            return ServerMode.STANDALONE;
        }
        if (role == RaftRole.LEADER) {
            return ServerMode.LEADER;
        }
        return isObserver() ? ServerMode.OBSERVER : ServerMode.FOLLOWER;
    }

    private boolean isObserver() {
        EnsembleMember member = ensemble().member(spec.serverId());
        return member != null && member.isObserver();
    }

    /**
     * {@return whether a reconfiguration has removed this server from the ensemble. It keeps following the leader until it
     * stops; ZooKeeper refuses to start with such a configuration.}
     */
    public boolean isRemoved() {
        EnsembleConfig config = ensemble();
        return config.version() != 0 && config.member(spec.serverId()) == null;
    }

    /** {@return the members of the ensemble, as far as this server knows} */
    public EnsembleConfig ensemble() {
        return EnsembleConfig.of(state.tree());
    }

    /** {@return whether this server serves reads and writes} */
    public boolean isServing() {
        return service.forwarder() != null;
    }

    /** {@return the leader under which this server serves, or null if it does not serve writes} */
    public @Nullable NodeName leader() {
        return service.forwarder() == null ? null : leader;
    }

    /** {@return whether this server is the leader, and the other one has everything that was committed before its term} */
    public boolean isFollowedBy(NodeName other) {
        return raft.syncedPeers().contains(other);
    }

    /** {@return the last transaction that this server has applied} */
    public long lastZxid() {
        return state.lastZxid();
    }

    /** {@return the number of open sessions in the ensemble, as far as this server knows} */
    public int sessionCount() {
        return state.sessions().size();
    }

    /** {@return the number of ephemeral znodes on this server} */
    public int ephemeralCount() {
        return state.tree().ephemeralCount();
    }

    /** {@return the number of znodes on this server, including the root} */
    public int znodeCount() {
        return state.tree().size();
    }

    /** {@return the data that only a leader has for the four-letter words, or null if this server does not lead an ensemble} */
    ServerView.@Nullable LeaderView leaderView() {
        ZkLeader zkLeader = leaderChannel.zkLeader();
        if (zkLeader == null || spec.isStandalone()) {
            return null;
        }
        Membership members = EnsembleMembership.of(ensemble(), spec.self());
        List<NodeName> synced = raft.syncedPeers();
        return new ServerView.LeaderView(
                raft.activePeers().size(),
                count(synced, node -> !members.learners().contains(node)),
                count(synced, node -> !members.contains(node)),
                count(synced, node -> members.learners().contains(node)),
                zkLeader.pendingSyncs(),
                zkLeader.sizes());
    }

    private static int count(List<NodeName> nodes, Predicate<NodeName> condition) {
        return Math.toIntExact(nodes.stream().filter(condition).count());
    }

    /** {@return the times at which sessions expire, or null if this server is not the leader} */
    @Nullable
    SessionExpiry sessionExpiry() {
        ZkLeader zkLeader = leaderChannel.zkLeader();
        return zkLeader == null ? null : zkLeader.expiry();
    }

    /** {@return the number of connected clients} */
    public int connectionCount() {
        return connections.all().size();
    }

    /** {@return the number of watches that clients have on this server} */
    public int watchCount() {
        return connections.watches().size();
    }

    /** {@return the index of the last log entry that this server has applied} */
    public long lastAppliedIndex() {
        return raft.lastAppliedIndex();
    }

    /** {@return the replicated state as bytes, which are equal on servers that have applied the same entries} */
    public ByteBuffer snapshot() {
        return state.snapshot();
    }

    /** {@return a snapshot of this server} */
    public ServerSnapshot serverSnapshot() {
        return new ServerSnapshot(
                mode(),
                isServing(),
                lastAppliedIndex(),
                lastZxid(),
                state.digests().all(),
                state.snapshot());
    }

    /** {@return the gates in front of the client connections} */
    public ClientGates gates() {
        return gates;
    }

    /** {@return the sessions of the ensemble, as this server knows them} */
    public SessionControl sessions() {
        return new SessionControl(state, service, connections, leaderChannel::zkLeader);
    }

    /** {@return the tree as text, one line per znode} */
    public String znodes() {
        return ZnodeText.of(state.tree());
    }

    /** {@return the data of the persistent znodes, without some paths} */
    public StoredValues values(Predicate<String> isLeftOut) {
        return ZnodeValues.of(state.tree(), isLeftOut);
    }

    /** {@return the state of this server for a failure report, in several lines} */
    public String dump() {
        List<String> lines = new ArrayList<>();
        lines.add(spec.self() + " mode=" + mode().text() + " leader=" + leader + " term=" + term + " zxid=0x"
                + Long.toHexString(lastZxid()) + " connections=" + connectionCount() + " watches=" + watchCount());
        for (ServerSession session : state.sessions().all()) {
            lines.add("session " + session + " timeout=" + session.timeoutMillis() + "ms ephemerals="
                    + state.tree().ephemeralsOf(session.id()).stream().sorted().toList());
        }
        state.tree().walk("/", (path, node) -> lines.add(path + " " + node.stat()));
        return String.join("\n", lines);
    }

    /** {@return the replicated state of this server} */
    ReplicatedState state() {
        return state;
    }

    // ---- start and end of service

    private void updateService(String reason) {
        NodeName present = leader;
        boolean may = present != null && role != RaftRole.CANDIDATE && term == state.epoch() && !stopping;
        if (stopping || (present != null && role != RaftRole.CANDIDATE)) {
            readOnly.leaderFound(reason);
        } else {
            readOnly.leaderLost();
        }
        CommandForwarder forwarder = service.forwarder();
        if (forwarder != null
                && (!may || forwarder.term() != term || !forwarder.leader().equals(present))) {
            stopServing(forwarder, reason);
        }
        if (may && present != null && service.forwarder() == null) {
            startServing(present);
        }
    }

    private void startServing(NodeName present) {
        long id = forwarderIds.next(host.clock().nanos());
        Consumer<PeerMessage.Forward> toLeader = role == RaftRole.LEADER
                ? leaderChannel.toItself(new ZkLeader(state, host, spec.config(), raft::propose, reconfigurations()))
                : leaderChannel.toOther(present);
        service.throughLeader(new CommandForwarder(
                id, term, present, host.timers(), spec.config().tick(), toLeader));
        host.journal().record("quorum-serving", "mode=" + mode().text() + " leader=" + present + " term=" + term);
    }

    private Reconfigurations reconfigurations() {
        return new Reconfigurations(state, raft, spec.self(), spec.config().operationRules());
    }

    private void stopServing(CommandForwarder forwarder, String reason) {
        service.stop();
        forwarder.close();
        connections.closeAll(reason);
        leaderChannel.close();
        host.journal().record("quorum-not-serving", "reason=" + reason + " term=" + term);
    }

    private void onHalfTick() {
        if (stopping) {
            return;
        }
        host.timers().scheduleLoosely(spec.config().tick().dividedBy(2), this::onHalfTick);
        connections.closeSilent();
        readOnly.expireSessions();
        leaderChannel.reportTouches();
    }

    /** Applies the entries of the log. */
    private final class Machine implements StateMachine {

        private final TreeChange.Listener treeListener;

        Machine(QuorumRules rules) {
            treeListener = rules.watching(connections.watches(), host);
        }

        @Override
        public void apply(long index, long entryTerm, ByteBuffer bytes) {
            CommandEntry entry = CommandEntry.read(bytes);
            boolean mayChangeRole = entry.command().changesMembers() && role != RaftRole.LEADER;
            boolean wasObserver = mayChangeRole && isObserver();
            WriteResult result = state.apply(entryTerm, entry, treeListener);
            if (observer.isObserved()) {
                observer.tell(new AppliedCommand(entry, result, state));
            }
            ZkLeader zkLeader = leaderChannel.zkLeader();
            if (zkLeader != null) {
                zkLeader.applied(entry.command(), result);
            }
            CommandForwarder forwarder = service.forwarder();
            if (forwarder == null) {
                return;
            }
            // Reference zookeeper#reconfiguration: A client's `reconfig` can change the role or leadership of the
            // server to which this client is connected. Our server then never answers the `reconfig`. ZooKeeper
            // sometimes does.
            if (mayChangeRole && isObserver() != wasObserver) {
                // observed: ZooKeeper closes the connections without a reply, and accepts clients again in its new role
                stopServing(forwarder, "other role");
                updateService("other role");
            } else if (mayChangeRole && isRemovedFromVoters(forwarder.leader())) {
                stopServing(forwarder, "leader leaves");
            } else {
                if (observer.isObserved() && entry.forwarderId() == forwarder.id()) {
                    observer.tell(new ZxidAcknowledged(state.lastZxid()));
                }
                forwarder.applied(entry, result);
                if (entry.command().sessionEffect() == Command.SessionEffect.ENDS) {
                    connections.onSessionEnded(entry.command().session());
                }
            }
        }

        private boolean isRemovedFromVoters(NodeName present) {
            return !EnsembleMembership.of(ensemble(), spec.self()).voters().contains(present);
        }

        @Override
        public void termStarted(long index, long startedTerm) {
            if (observer.isObserved()) {
                observer.tell(new TermStarted(state.lastZxid(), startedTerm));
            }
            state.termStarted(startedTerm);
            updateService("new term");
        }

        @Override
        public ByteBuffer snapshot() {
            return state.snapshot();
        }

        @Override
        public void restore(ByteBuffer snapshot, long lastIndex, long lastTerm) {
            CommandForwarder forwarder = service.forwarder();
            if (forwarder != null) {
                // Watches would miss the changes inside the snapshot. So the clients must reconnect and check their
                // watches.
                stopServing(forwarder, "snapshot installed");
            }
            state.restore(snapshot);
            updateService("snapshot installed");
        }

        @Override
        public void roleChanged(RaftRole newRole, long newTerm, @Nullable NodeName newLeader) {
            role = newRole;
            term = newTerm;
            leader = newLeader;
            updateService("role=" + newRole + " leader=" + newLeader);
        }
    }
}
