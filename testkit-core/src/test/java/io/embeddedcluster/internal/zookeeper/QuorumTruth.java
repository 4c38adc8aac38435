package io.embeddedcluster.internal.zookeeper;

import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.judge.promise.EntryApplied;
import io.embeddedcluster.internal.judge.promise.PromiseObserver;
import io.embeddedcluster.internal.zookeeper.handler.WriteResult;
import io.embeddedcluster.internal.zookeeper.replicated.AppliedCommand;
import io.embeddedcluster.internal.zookeeper.replicated.Command;
import io.embeddedcluster.internal.zookeeper.replicated.CommandEntry;
import io.embeddedcluster.internal.zookeeper.replicated.ReplicatedState;
import io.embeddedcluster.internal.zookeeper.session.SessionTable;
import io.embeddedcluster.internal.zookeeper.tree.Znode;
import io.embeddedcluster.internal.zookeeper.tree.ZnodePath;
import io.embeddedcluster.internal.zookeeper.tree.ZnodeTree;
import io.embeddedcluster.internal.zookeeper.wire.CreateRequest;
import io.embeddedcluster.internal.zookeeper.wire.DeleteContainerRequest;
import io.embeddedcluster.internal.zookeeper.wire.SetDataRequest;
import io.embeddedcluster.internal.zookeeper.wire.WatchEvent;
import io.embeddedcluster.internal.zookeeper.wire.WatchEventType;
import io.embeddedcluster.internal.zookeeper.wire.ZkErrorCode;
import io.embeddedcluster.internal.zookeeper.wire.ZkRequest;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The entries that the servers of an ensemble have really applied. The replies to clients are compared with them. The servers
 * can be simulated or live.
 *
 * <p>When the first server applies an entry, {@link ZnodeModel} computes the expected result, and the entry is recorded. All
 * other servers, in every run, must have the same result, and must not leave out an entry.
 */
final class QuorumTruth {

    private final ZnodeModel model;
    private final NavigableMap<Long, Transaction> transactions = new TreeMap<>();
    private final Map<Place, ZkErrorCode> unnumbered = new LinkedHashMap<>();
    private final NavigableMap<String, NavigableMap<Long, @Nullable ZnodeView>> views = new TreeMap<>();
    private final Map<Long, Connection> connections = new LinkedHashMap<>();
    private final Map<Long, Boolean> closedSessions = new TreeMap<>();
    private final Set<Long> acknowledged = new TreeSet<>();
    private int outlived;

    /**
     * Starts with the state of a new ensemble.
     *
     * @param config the data of its configuration
     */
    QuorumTruth(String config) {
        model = new ZnodeModel(config);
        model.znodes().forEach((path, view) -> views.put(path, new TreeMap<>(Map.of(0L, view))));
    }

    /** The entry with one zxid, and its effects. */
    private record Transaction(CommandEntry entry, ZnodeModel.Step step) {

        private boolean isSame(CommandEntry other, WriteResult result) {
            return entry.forwarderId() == other.forwarderId()
                    && entry.sequence() == other.sequence()
                    && entry.wallMillis() == other.wallMillis()
                    && entry.command().session() == other.command().session()
                    && step.result().equals(result);
        }

        @Override
        public String toString() {
            return describe(entry) + ": " + step.result().error();
        }
    }

    /** The position of an entry among those of its forwarder. */
    private record Place(long forwarderId, long sequence) {}

    /** {@return the observer for one run of a server} */
    PromiseObserver runOf(String server) {
        return new Run(server);
    }

    /** One run of a server. */
    private final class Run implements PromiseObserver {

        private final String server;
        private @Nullable SessionTable sessions;
        private long last;

        Run(String server) {
            this.server = server;
        }

        @Override
        public void entryApplied(NodeName node, EntryApplied event) {
            AppliedCommand applied = (AppliedCommand) event;
            // Each live server has its own thread.
            synchronized (QuorumTruth.this) {
                compare(applied.entry(), applied.result(), applied.state());
            }
        }

        @Override
        public String toString() {
            return "QuorumTruth";
        }

        private void compare(CommandEntry entry, WriteResult result, ReplicatedState state) {
            if (sessions != state.sessions()) {
                // The first entry of the run, or the first one after a snapshot.
                sessions = state.sessions();
                last = 0;
            }
            if (!entry.command().consumesZxid()) {
                appliedUnnumbered(entry, result.error());
                return;
            }
            long zxid = state.lastZxid();
            Transaction transaction = transactions.get(zxid);
            if (transactions.isEmpty()) {
                agree(state.tree().find(ZnodeTree.CONFIG), zxid);
            }
            if (transaction == null) {
                transaction = writeDown(zxid, entry, result);
            } else if (!transaction.isSame(entry, result)) {
                throw new AssertionError("zxid " + hex(zxid) + " has different transactions: " + transaction
                        + ", and on " + server + " " + describe(entry) + ": " + result.error());
            }
            checkNothingIsLost(zxid, state);
            last = zxid;
            checkState(transaction, state);
        }

        /** The log does not show which term was the first one. */
        private void agree(Znode config, long zxid) {
            long version = config.mzxid();
            if (version != 0 && (version & 0xffff_ffffL) == 0 && version < zxid) {
                ZnodeView agreed = model.agree(new String(config.data(), StandardCharsets.UTF_8));
                views.get(ZnodeTree.CONFIG).put(version, agreed);
            }
        }

        private void checkNothingIsLost(long zxid, ReplicatedState state) {
            Long before = transactions.lowerKey(zxid);
            if (last == 0) {
                checkWhole(server, state);
            } else if (before != null && before != last) {
                throw new AssertionError(acknowledgedWord(before) + "write is lost on " + server + ": after "
                        + hex(last) + " comes " + hex(zxid) + " and not " + hex(before) + ", "
                        + transactions.get(before));
            }
        }

        private void checkState(Transaction transaction, ReplicatedState state) {
            Map<String, @Nullable ZnodeView> after = transaction.step().after();
            if (transaction.entry().command() instanceof Command.CloseSession) {
                after.forEach((path, expected) -> {
                    if (expected == null && state.tree().find(path) != null) {
                        throw new AssertionError(
                                "ephemeral " + path + " outlives its session on " + server + ", after " + transaction);
                    }
                });
            }
            after.forEach((path, expected) -> {
                ZnodeView actual = ZnodeView.of(state.tree().find(path));
                if (!Objects.equals(actual, expected)) {
                    throw new AssertionError(
                            path + " on " + server + " is " + actual + ", not " + expected + ", after " + transaction);
                }
            });
        }
    }

    /** Checks that each znode of a server is as the last transaction that changed it has left it. */
    synchronized void checkWhole(String server, ReplicatedState state) {
        views.forEach((path, history) -> {
            Map.Entry<Long, @Nullable ZnodeView> expected = history.floorEntry(state.lastZxid());
            ZnodeView actual = ZnodeView.of(state.tree().find(path));
            if (!Objects.equals(actual, expected == null ? null : expected.getValue())) {
                throw new AssertionError(
                        (expected == null ? "" : acknowledgedWord(expected.getKey())) + "write is lost on " + server
                                + " at " + hex(state.lastZxid()) + ": " + path + " is " + actual + ", not " + expected);
            }
        });
    }

    private String acknowledgedWord(long zxid) {
        return acknowledged.contains(zxid) ? "acknowledged " : "";
    }

    private Transaction writeDown(long zxid, CommandEntry entry, WriteResult result) {
        if (!transactions.isEmpty() && transactions.lastKey() > zxid) {
            throw new AssertionError("zxid " + hex(zxid) + " comes after " + hex(transactions.lastKey()));
        }
        ZnodeModel.Step step = step(zxid, entry);
        Transaction transaction = new Transaction(entry, step);
        if (!step.result().equals(result)) {
            throw new AssertionError(
                    step.result().error() == ZkErrorCode.SESSION_MOVED
                            ? "lost move: a server carried out a request of a session that has left it, " + transaction
                                    + " but " + result.error()
                            : "the expected result is " + step.result() + " for " + describe(entry) + ", but it was "
                                    + result);
        }
        transactions.put(zxid, transaction);
        step.after()
                .forEach((path, view) ->
                        views.computeIfAbsent(path, each -> new TreeMap<>()).put(zxid, view));
        return transaction;
    }

    private ZnodeModel.Step step(long zxid, CommandEntry entry) {
        Command command = entry.command();
        long session = command.session();
        if (command instanceof Command.Write write) {
            return entry.forwarderId() == CommandEntry.LEADERS_OWN
                    ? deletion(zxid, entry, write)
                    : write(zxid, entry, write);
        }
        if (command instanceof Command.Reconfigure reconfigure) {
            ZkErrorCode refusal = refusal(entry);
            return refusal == null
                    ? model.reconfigure(zxid, entry.wallMillis(), reconfigure.ids(), reconfigure.request())
                    : ZnodeModel.Step.failed(refusal);
        }
        if (command instanceof Command.Refuse refuse) {
            return ZnodeModel.Step.failed(refuse.error());
        }
        if (command instanceof Command.CloseSession) {
            connections.remove(session);
            closedSessions.put(session, entry.forwarderId() == CommandEntry.LEADERS_OWN);
            return model.end(zxid, session);
        }
        if (command instanceof Command.CreateSession) {
            if (connections.containsKey(session) || closedSessions.containsKey(session)) {
                throw new AssertionError("session " + hex(session) + " is created twice");
            }
            connections.put(session, Connection.first(entry));
            return model.begin(entry.wallMillis());
        }
        throw new AssertionError("the model does not know " + command);
    }

    private ZnodeModel.Step write(long zxid, CommandEntry entry, Command.Write write) {
        ZkErrorCode refusal = refusal(entry);
        return refusal == null
                ? model.write(zxid, entry.wallMillis(), write.session(), write.ids(), write.request())
                : ZnodeModel.Step.failed(refusal);
    }

    /** Checks a request of the leader itself: the deletion of a container or TTL node that is due. */
    private ZnodeModel.Step deletion(long zxid, CommandEntry entry, Command.Write write) {
        if (!(write.request() instanceof DeleteContainerRequest delete)) {
            throw new AssertionError(
                    "unexpected request of the leader: " + write.request().op());
        }
        boolean isDue = model.isDue(delete.path(), entry.wallMillis());
        ZnodeModel.Step step = model.write(zxid, entry.wallMillis(), write.session(), write.ids(), delete);
        if (step.result().error().isOk()) {
            if (!isDue) {
                throw new AssertionError("deleted before its time: " + delete.path() + " by " + describe(entry));
            }
            outlived++;
        }
        return step;
    }

    /** After a session has connected again, requests from its earlier connections must have no effect. */
    private @Nullable ZkErrorCode refusal(CommandEntry entry) {
        Connection connection = connections.get(entry.command().session());
        if (connection == null) {
            return ZkErrorCode.SESSION_EXPIRED;
        }
        return connection.carries(entry) ? null : ZkErrorCode.SESSION_MOVED;
    }

    /** Handles a sync, or a session that connects again. */
    private void appliedUnnumbered(CommandEntry entry, ZkErrorCode error) {
        Place place = new Place(entry.forwarderId(), entry.sequence());
        ZkErrorCode expected = unnumbered.get(place);
        if (expected == null) {
            expected = unnumbered(entry);
            unnumbered.put(place, expected);
        }
        if (expected != error) {
            throw new AssertionError((expected == ZkErrorCode.SESSION_MOVED ? "lost move: " : "") + describe(entry)
                    + " ended with " + error + ", but the expected result is " + expected);
        }
    }

    private ZkErrorCode unnumbered(CommandEntry entry) {
        ZkErrorCode error;
        if (entry.command() instanceof Command.MoveSession move) {
            error = move(move, entry);
        } else if (entry.command() instanceof Command.Sync) {
            error = refusal(entry);
        } else {
            throw new AssertionError("the model does not know " + entry.command());
        }
        return error == null ? ZkErrorCode.OK : error;
    }

    /**
     * A session can return to a forwarder that it has used before, because a server keeps its forwarder while it serves. From
     * now on, the session's commands have higher sequences than this one.
     */
    private @Nullable ZkErrorCode move(Command.MoveSession move, CommandEntry entry) {
        Connection present = connections.get(move.session());
        if (present == null) {
            return ZkErrorCode.SESSION_EXPIRED;
        }
        connections.put(move.session(), present.movedTo(entry));
        return null;
    }

    /** Called when a client got the result of this write. From then on, the write must not be lost. */
    void acknowledged(long zxid) {
        acknowledged.add(zxid);
    }

    /** {@return the znode directly after that transaction, or null if it did not exist} */
    @Nullable
    ZnodeView at(String path, long zxid) {
        NavigableMap<Long, @Nullable ZnodeView> history = views.get(path);
        Map.Entry<Long, @Nullable ZnodeView> entry = history == null ? null : history.floorEntry(zxid);
        return entry == null ? null : entry.getValue();
    }

    /** {@return the next transaction, or null if there is none yet} */
    @Nullable
    Long after(long zxid) {
        return transactions.higherKey(zxid);
    }

    /** {@return all events of one transaction, in order} */
    List<WatchEvent> eventsOf(long zxid) {
        Transaction transaction = transactions.get(zxid);
        return transaction == null ? List.of() : transaction.step().events();
    }

    /**
     * {@return the events that a recursive watch on a path gets for the transactions after {@code after} up to {@code upTo}, in
     * order}
     */
    List<WatchEvent> eventsBelow(String path, long after, long upTo) {
        List<WatchEvent> found = new ArrayList<>();
        if (after < upTo) {
            for (Transaction each :
                    transactions.subMap(after, false, upTo, true).values()) {
                for (WatchEvent event : each.step().events()) {
                    boolean isBelow = event.path().equals(path) || event.path().startsWith(path + ZnodePath.ROOT);
                    if (isBelow && event.type() != WatchEventType.NODE_CHILDREN_CHANGED) {
                        found.add(event);
                    }
                }
            }
        }
        return found;
    }

    /** {@return the command with that zxid, or null if there is none} */
    @Nullable
    Command command(long zxid) {
        Transaction transaction = transactions.get(zxid);
        return transaction == null ? null : transaction.entry().command();
    }

    /** {@return the result of that transaction} */
    WriteResult result(long zxid) {
        return transactions.get(zxid).step().result();
    }

    /** {@return the result of the write of each value, except writes in a multi} */
    synchronized Map<String, ZkErrorCode> outcomes() {
        Map<String, ZkErrorCode> outcomes = new TreeMap<>();
        for (Transaction each : transactions.values()) {
            if (each.entry().command() instanceof Command.Write write) {
                byte[] data = data(write.request());
                if (data != null) {
                    outcomes.put(
                            new String(data, StandardCharsets.UTF_8),
                            each.step().result().error());
                }
            }
        }
        return outcomes;
    }

    private static byte @Nullable [] data(ZkRequest request) {
        if (request instanceof CreateRequest create) {
            return create.data();
        }
        return request instanceof SetDataRequest set ? set.data() : null;
    }

    synchronized boolean isClosed(long session) {
        return closedSessions.containsKey(session);
    }

    /** {@return the number of sessions that a leader has ended, and not their clients} */
    long expiredCount() {
        return closedSessions.values().stream().filter(expired -> expired).count();
    }

    /** {@return the number of containers and TTL nodes that the leader has deleted} */
    int outlivedCount() {
        return outlived;
    }

    /** {@return the containers and TTL nodes that should be deleted by that time} */
    List<String> due(long millis) {
        return model.due(millis);
    }

    /** {@return the number of servers in the ensemble} */
    int serverCount() {
        return model.serverCount();
    }

    /** {@return the number of terms with at least one entry} */
    synchronized long termCount() {
        return transactions.keySet().stream()
                .map(zxid -> zxid >>> 32)
                .distinct()
                .count();
    }

    /** {@return the paths of a session's ephemeral znodes directly after that transaction, in order} */
    List<String> ephemeralsOf(long session, long zxid) {
        return views.keySet().stream()
                .filter(path -> {
                    ZnodeView view = at(path, zxid);
                    return view != null && view.stat().ephemeralOwner() == session;
                })
                .toList();
    }

    /** {@return the number of znodes below a path directly after that transaction} */
    int countBelow(String path, long zxid) {
        String prefix = path.equals(ZnodePath.ROOT) ? path : path + ZnodePath.ROOT;
        int count = 0;
        for (String each : views.tailMap(prefix, false).keySet()) {
            if (!each.startsWith(prefix)) {
                break;
            }
            count += at(each, zxid) == null ? 0 : 1;
        }
        return count;
    }

    int count() {
        return transactions.size();
    }

    static String hex(long number) {
        return "0x" + Long.toHexString(number);
    }

    private static String describe(CommandEntry entry) {
        Command command = entry.command();
        Object what = command instanceof Command.Write write
                ? write.request().op()
                : command.getClass().getSimpleName();
        return what + " of session " + hex(command.session()) + " (forwarder " + Long.toHexString(entry.forwarderId())
                + " sequence " + entry.sequence() + ")";
    }

    /** The forwarder through which a session is connected, and the sequence at which its connection to each forwarder began. */
    private record Connection(long forwarderId, Map<Long, Long> beginnings) {

        private static Connection first(CommandEntry entry) {
            return new Connection(entry.forwarderId(), Map.of(entry.forwarderId(), entry.sequence()));
        }

        private Connection movedTo(CommandEntry entry) {
            Map<Long, Long> all = new LinkedHashMap<>(beginnings);
            all.put(entry.forwarderId(), entry.sequence());
            return new Connection(entry.forwarderId(), all);
        }

        private boolean carries(CommandEntry write) {
            return write.forwarderId() == forwarderId && write.sequence() > beginnings.get(forwarderId);
        }
    }
}
