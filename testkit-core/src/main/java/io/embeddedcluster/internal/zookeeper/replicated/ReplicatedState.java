package io.embeddedcluster.internal.zookeeper.replicated;

import io.embeddedcluster.internal.zookeeper.handler.EnsembleConfig;
import io.embeddedcluster.internal.zookeeper.handler.Handlers;
import io.embeddedcluster.internal.zookeeper.handler.WriteContext;
import io.embeddedcluster.internal.zookeeper.handler.WriteResult;
import io.embeddedcluster.internal.zookeeper.session.ServerSession;
import io.embeddedcluster.internal.zookeeper.session.SessionTable;
import io.embeddedcluster.internal.zookeeper.tree.DigestLog;
import io.embeddedcluster.internal.zookeeper.tree.TreeChange;
import io.embeddedcluster.internal.zookeeper.tree.TreeTransaction;
import io.embeddedcluster.internal.zookeeper.tree.ZnodeTree;
import io.embeddedcluster.internal.zookeeper.wire.ZkErrorCode;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The state that is the same on all servers of an ensemble: tree, sessions, and the last zxid. Only log entries change it.
 *
 * <p>A zxid has the term in its high 32 bits and a counter in its low 32 bits. As in ZooKeeper, every write gets a zxid, even
 * if it fails. A sync and the move of a session do not.
 *
 * <p>Determinism: the same entries give the same state and the same results, on every server and in every replay.
 */
public final class ReplicatedState {

    private final Handlers handlers;
    private final Consumer<String> remarks;
    private final QuorumRules rules;
    private final boolean isEnsemble;
    private ZnodeTree tree;
    private SessionTable sessions = new SessionTable();
    private DigestLog digests = new DigestLog();
    private long lastZxid;

    /**
     * Creates the initial state of an ensemble.
     *
     * @param config the data of the znode {@code /zookeeper/config}
     * @param remarks receives messages for the journal about requests that are not refused
     */
    public ReplicatedState(byte[] config, Handlers handlers, QuorumRules rules, Consumer<String> remarks) {
        this.handlers = handlers;
        this.rules = rules;
        this.remarks = remarks;
        this.tree = ZnodeTree.initial(config);
        this.isEnsemble = !handlers.rules().standaloneEnabled()
                || EnsembleConfig.parse(config).members().size() > 1;
    }

    QuorumRules rules() {
        return rules;
    }

    public ZnodeTree tree() {
        return tree;
    }

    public SessionTable sessions() {
        return sessions;
    }

    public DigestLog digests() {
        return digests;
    }

    public long lastZxid() {
        return lastZxid;
    }

    /** {@return the term of the last zxid} */
    public long epoch() {
        return Zxid.termOf(lastZxid);
    }

    /**
     * Called when the term of a new leader begins. From now on, zxids have this term, and their counter starts at 1. If
     * reconfiguration is enabled, the first configuration gets its version now.
     */
    public void termStarted(long term) {
        lastZxid = Zxid.startOf(term);
        if (isEnsemble && handlers.rules().reconfigEnabled()) {
            EnsembleConfig config = EnsembleConfig.of(tree);
            if (config.version() == 0) {
                byte[] agreed = config.withVersion(lastZxid).toString().getBytes(StandardCharsets.UTF_8);
                tree.initializeConfig(agreed, lastZxid);
            }
        }
    }

    /**
     * Applies an entry.
     *
     * @param changes gets the changes of the tree before this method returns
     */
    public WriteResult apply(long term, CommandEntry entry, TreeChange.Listener changes) {
        if (term != epoch()) {
            throw new IllegalStateException("entry of term " + term + " after zxid 0x" + Long.toHexString(lastZxid));
        }
        if (!entry.command().consumesZxid()) {
            return execute(entry, changes);
        }
        lastZxid++;
        WriteResult result = execute(entry, changes);
        digests.applied(lastZxid, tree);
        return result;
    }

    private WriteResult execute(CommandEntry entry, TreeChange.Listener changes) {
        return entry.command().handleBy(new Execution(entry, changes));
    }

    /** {@return the reason why this session may not write through this forwarder, or null if it may} */
    public @Nullable ZkErrorCode refusal(long id, long forwarderId) {
        ServerSession session = sessions.find(id);
        if (session == null) {
            return ZkErrorCode.SESSION_EXPIRED;
        }
        return rules.mayWriteThrough(forwarderId, session) ? null : ZkErrorCode.SESSION_MOVED;
    }

    private WriteResult write(Command.Write write, long wallMillis, TreeChange.Listener changes) {
        TreeTransaction transaction = tree.begin(lastZxid, wallMillis);
        WriteContext context = new WriteContext(handlers.rules(), remarks, transaction, write.session(), write.ids());
        WriteResult result = handlers.write(context, write.request());
        if (result.error().isOk()) {
            transaction.commit(changes);
        } else {
            transaction.rollback();
        }
        return result;
    }

    private WriteResult createSession(Command.CreateSession create, long forwarderId) {
        if (sessions.find(create.session()) != null) {
            return WriteResult.failed(ZkErrorCode.SYSTEM_ERROR);
        }
        sessions.put(new ServerSession(create.session(), create.timeoutMillis(), forwarderId));
        return WriteResult.done();
    }

    private WriteResult moveSession(Command.MoveSession move, long forwarderId) {
        if (sessions.find(move.session()) == null) {
            return WriteResult.failed(ZkErrorCode.SESSION_EXPIRED);
        }
        sessions.put(new ServerSession(move.session(), move.timeoutMillis(), forwarderId));
        return WriteResult.done();
    }

    private void closeSession(long session, long wallMillis, TreeChange.Listener changes) {
        TreeTransaction transaction = tree.begin(lastZxid, wallMillis);
        rules.ephemeralsToDelete(session, tree).forEach(transaction::delete);
        sessions.remove(session);
        transaction.commit(changes);
        tree.sessionEnded(session);
    }

    public ByteBuffer snapshot() {
        return new StateSnapshot(lastZxid, sessions, tree).toBuffer();
    }

    public void restore(ByteBuffer bytes) {
        StateSnapshot snapshot = StateSnapshot.read(bytes);
        lastZxid = snapshot.zxid();
        sessions = snapshot.sessions();
        tree = snapshot.tree();
        digests = new DigestLog();
    }

    /** Carries out the command of one entry. */
    private final class Execution implements Command.Handler<WriteResult> {

        private final CommandEntry entry;
        private final TreeChange.Listener changes;

        Execution(CommandEntry entry, TreeChange.Listener changes) {
            this.entry = entry;
            this.changes = changes;
        }

        @Override
        public WriteResult onWrite(Command.Write write) {
            boolean isLeadersOwn = entry.forwarderId() == CommandEntry.LEADERS_OWN;
            ZkErrorCode error = isLeadersOwn ? null : refusal(write.session(), entry.forwarderId());
            return error == null ? write(write, entry.wallMillis(), changes) : WriteResult.failed(error);
        }

        @Override
        public WriteResult onReconfigure(Command.Reconfigure reconfigure) {
            ZkErrorCode error = refusal(reconfigure.session(), entry.forwarderId());
            Command.Write write = new Command.Write(reconfigure.session(), reconfigure.ids(), reconfigure.request());
            return error == null ? write(write, entry.wallMillis(), changes) : WriteResult.failed(error);
        }

        @Override
        public WriteResult onSync(Command.Sync sync) {
            ZkErrorCode error = refusal(sync.session(), entry.forwarderId());
            return error == null ? WriteResult.done(sync.path(), null) : WriteResult.failed(error);
        }

        // Reference zookeeper#reconfiguration: Before the first `reconfig`, all servers report the same modification
        // time for `/zookeeper/config`: the time at which the first client session began.
        @Override
        public WriteResult onCreateSession(Command.CreateSession create) {
            if (isEnsemble) {
                // In ZooKeeper, each server sets this time by its own clock when it starts. No client can see the znode
                // before
                // now.
                tree.setConfigTime(entry.wallMillis());
            }
            return createSession(create, entry.forwarderId());
        }

        @Override
        public WriteResult onMoveSession(Command.MoveSession move) {
            return moveSession(move, entry.forwarderId());
        }

        @Override
        public WriteResult onCloseSession(Command.CloseSession close) {
            closeSession(close.session(), entry.wallMillis(), changes);
            return WriteResult.done();
        }

        @Override
        public WriteResult onRefuse(Command.Refuse refuse) {
            return WriteResult.failed(refuse.error());
        }
    }
}
