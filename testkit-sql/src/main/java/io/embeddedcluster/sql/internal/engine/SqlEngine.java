package io.embeddedcluster.sql.internal.engine;

import io.embeddedcluster.history.History;
import io.embeddedcluster.internal.catalog.SystemAdapter;
import io.embeddedcluster.internal.engine.Capability;
import io.embeddedcluster.internal.engine.NodeCapability;
import io.embeddedcluster.internal.engine.NodeControl;
import io.embeddedcluster.internal.engine.live.DiskPolicy;
import io.embeddedcluster.internal.engine.live.LiveEngine;
import io.embeddedcluster.internal.engine.live.LiveNodes;
import io.embeddedcluster.internal.engine.live.NodeSlot;
import io.embeddedcluster.internal.engine.live.SlotControl;
import io.embeddedcluster.internal.engine.live.TargetWatch;
import io.embeddedcluster.internal.fault.EngineHandle;
import io.embeddedcluster.internal.fault.FaultInjector;
import io.embeddedcluster.internal.history.PlainRecording;
import io.embeddedcluster.internal.host.DiskSpace;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.jvm.SkippedTime;
import io.embeddedcluster.internal.world.Closings;
import io.embeddedcluster.sql.internal.link.SqlNode;
import io.embeddedcluster.sql.internal.wire.CallProtocol;
import io.embeddedcluster.sql.internal.wire.Dialect;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/** Runs one node that passes each connection on to a database. */
public final class SqlEngine extends LiveEngine {

    private final Database database;
    private final boolean isAutomatic;
    private final AtomicBoolean hasFailedOver = new AtomicBoolean();
    private final OwnConnection reader;
    private final Runnable endOfFollowing;
    private final PlainRecording recording;
    private final SqlHistory history;
    private final NodeSlot<SqlNode> slot;
    private final TargetWatch watch;
    private final NodeControl node;

    /**
     * Starts a link.
     *
     * @throws IllegalArgumentException if the host of the URL is unknown
     */
    public SqlEngine(String name, Database database, boolean isAutomatic, long seed) {
        this(name, database, isAutomatic, database.login().url().server(), new LiveNodes(LiveNodes.seedFor(seed)));
    }

    private SqlEngine(String name, Database database, boolean isAutomatic, SqlNode.Server server, LiveNodes live) {
        super(live);
        this.database = database;
        this.isAutomatic = isAutomatic;
        reader = new OwnConnection(database.login(), connection -> {});
        Set<Object> expecting = ConcurrentHashMap.newKeySet();
        // Reference databases#in-an-exploration: Some faults [last for minutes](faults-by-name.md#long-faults), and an
        // exploration skips this time by moving the clock forward. It cannot move the clock while a statement waits for
        // a database lock. The run would then take too long, so the testkit may abort it and list it as [not
        // judged](../explore-results.md#not-judged).
        endOfFollowing = SkippedTime.followAnswers(
                server.port(), server.dialect() != Dialect.POSTGRESQL, () -> !expecting.isEmpty());
        recording = new PlainRecording(journal()::tick);
        history = new SqlHistory(this, recording);
        slot = live.add(new NodeName(name), 0, new DiskPolicy(DiskSpace.unlimited(), false), host -> {
            SqlNode link = new SqlNode(host, server, recording, expecting, this::onUnreachable);
            return database.own().map(link::before).orElse(link);
        });
        watch = new TargetWatch(slot, new InetSocketAddress(server.address(), server.port()));
        node = new SlotControl(1, slot);
        slot.start();
        live.markUp();
    }

    // Reference databases#differences-from-a-direct-connection: If the real database is down, the proxy accepts a
    // connection and then closes it. If the database is on the same Linux machine, only the first connection ends this
    // way. The proxy then refuses connections until 50 ms after the database is back.
    /** The watch looks only after a failure, because a rule of the firewall can lead to the database of a container without any socket. */
    private void onUnreachable() {
        watch.onConnectionEnded();
    }

    /** {@return a new handle with the faults of a database} */
    public EngineHandle newHandle() {
        return new EngineHandle(this, (active, nodes) -> new FaultInjector(this, active, nodes) {
            private final SystemAdapter adapter =
                    new SqlAdapter(SqlEngine.this, nodes.get().get(0));

            @Override
            protected SystemAdapter adapter() {
                return adapter;
            }
        });
    }

    /** {@return the URL of the server} */
    public DatabaseUrl url() {
        return database.login().url();
    }

    /** {@return a connection with auto-commit that no fault reaches} Hold its lock until the end of each transaction. */
    public OwnConnection reader() {
        requireOpen();
        return reader;
    }

    /** {@return the database behind the link} */
    public Database database() {
        return database;
    }

    // Reference databases#in-an-exploration: If the testkit has [put its proxy in front of your database
    // automatically](../databases.md#where-the-link-comes-from), no fault hits the setup of your test. The setup is all
    // that your test class writes before the first message goes to a broker.
    @Override
    public boolean isAutomatic() {
        return isAutomatic;
    }

    // Reference databases#differences-from-a-direct-connection: The testkit cannot undo commits, or writes to MyISAM
    // tables. So it cannot imitate a replica that loses writes.
    /** Makes the present connections read-only, until a condition that never blocks is true. */
    public void failOver(BooleanSupplier isOver) {
        requireOpen();
        if (url().dialect() == Dialect.H2) {
            throw CallProtocol.refusal();
        }
        hasFailedOver.set(true);
        Optional<Integer> unusedCount = slot.ask("fail over", link -> link.failOver(isOver));
    }

    /** {@return whether connections have become read-only since the last call} */
    public boolean takeFailover() {
        return hasFailedOver.getAndSet(false);
    }

    Optional<String> useOfClock() {
        return slot.ask("name a use of the clock", SqlNode::useOfClock).flatMap(name -> name);
    }

    List<String> facts() {
        return slot.ask("list the facts of the connections", SqlNode::facts).orElse(List.of());
    }

    boolean hasRefusedWrite() {
        return slot.ask("look for a refused write", SqlNode::hasRefusedWrite).orElse(false);
    }

    boolean canHaveConflict(boolean hasSeveralThreads) {
        return slot.ask("count its writers", node -> node.canHaveConflict(hasSeveralThreads))
                .orElse(false);
    }

    // Reference databases#tls: The proxy cannot read a connection with TLS, compression or replication. It passes the
    // bytes on, but no fault can hit a single statement. The summary of an exploration says so.
    /** {@return why the link could not read some connections; empty if it has read all} */
    Optional<String> unreadReason() {
        return slot.ask("list what it has not read", SqlNode::unreadFeatures)
                .filter(features -> !features.isEmpty())
                .map(features -> "connections with " + String.join(" or ", features) + " pass as bytes");
    }

    @Override
    public String name() {
        return "SQL link";
    }

    @Override
    public Set<Capability> capabilities() {
        return Set.of(NodeCapability.LINK_FAULTS, NodeCapability.REQUEST_FAULTS, NodeCapability.EVENTS);
    }

    @Override
    public List<NodeControl> nodes() {
        return List.of(node);
    }

    @Override
    public boolean hasHistory() {
        return true;
    }

    @Override
    public History history() {
        return history;
    }

    @Override
    protected void forgetOwnFindings() {
        history.forgetFindings();
    }

    @Override
    protected void closeNodes() {
        Closings.runAll(List.of(
                super::closeNodes,
                recording::close,
                endOfFollowing,
                reader::close,
                isClosed() ? () -> {} : database.closing()));
    }
}
