package io.embeddedcluster.internal.zookeeper.replicated;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.Timers;
import io.embeddedcluster.internal.zookeeper.config.QuorumConfig;
import io.embeddedcluster.internal.zookeeper.handler.WriteResult;
import io.embeddedcluster.internal.zookeeper.operator.SizeRange;
import io.embeddedcluster.internal.zookeeper.session.ServerSession;
import io.embeddedcluster.internal.zookeeper.session.SessionExpiry;
import io.embeddedcluster.internal.zookeeper.tree.Znode;
import io.embeddedcluster.internal.zookeeper.wire.DeleteContainerRequest;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The tasks that only the leader of an ensemble has. It puts the commands from all servers into the log, each once and in the
 * order of its forwarder, and it ends sessions without activity.
 *
 * <p>Each term has a new instance, which gives every session its full timeout again. Threading: the node's event loop.
 */
public final class ZkLeader {

    /** How far the sequence of a command may be ahead of the next one that is expected. */
    private static final int EARLY_LIMIT = 10_000;

    private static final long NO_SESSION = 0;

    private final ReplicatedState state;
    private final Host host;
    private final Duration tick;
    private final Predicate<ByteBuffer> log;
    private final Reconfigurations reconfigurations;
    private final TreeMap<Integer, ForwardedCommands> forwardedByServer = new TreeMap<>();
    private final SessionExpiry expiry;
    private final ContainerExpiry containers;
    private final TreeSet<Long> closing = new TreeSet<>();
    private final SizeRange sizes = new SizeRange();
    private Timers.Timer timer;
    private long checkDueNanos;
    private int pendingSyncs;

    /**
     * Starts the term of this leader, and gives every session its full timeout.
     *
     * @param config the config of the server
     * @param log accepts an entry, or returns false if it cannot now
     * @param reconfigurations accepts entries that change the members
     */
    public ZkLeader(
            ReplicatedState state,
            Host host,
            QuorumConfig config,
            Predicate<ByteBuffer> log,
            Reconfigurations reconfigurations) {
        this.state = state;
        this.host = host;
        this.tick = config.tick();
        this.log = log;
        this.reconfigurations = reconfigurations;
        this.expiry = new SessionExpiry(config.tick());
        long now = host.clock().nanos();
        state.sessions().all().forEach(session -> expiry.touch(session, now));
        Predicate<Znode> isDue = node -> state.rules().isDue(node, host.clock().wallMillis(), config);
        this.containers = new ContainerExpiry(state::tree, isDue, host.timers(), config, this::deleteContainer);
        this.timer = scheduleCheck();
    }

    /**
     * Accepts a command, and later ones that have arrived before it. Returns the last sequence that was accepted, or 0 if there
     * is none. Only the newest forwarder of each server counts, because the clients of an earlier one are disconnected.
     */
    public long accept(PeerMessage.Forward forward) {
        int server = ForwarderIds.serverOf(forward.forwarderId());
        ForwardedCommands commands = forwardedByServer.get(server);
        if (commands == null || commands.forwarderId < forward.forwarderId()) {
            commands = new ForwardedCommands(forward.forwarderId());
            forwardedByServer.put(server, commands);
            // The waiting reconfiguration may be from the earlier forwarder, which will not repeat it.
            reconfigurations.stopWaiting();
        } else if (commands.forwarderId > forward.forwarderId()) {
            return 0;
        }
        if (forward.sequence() >= commands.next && forward.sequence() < commands.next + EARLY_LIMIT) {
            commands.early.putIfAbsent(forward.sequence(), forward.entry());
        }
        if (reconfigurations.isWaiting()) {
            acceptWaiting();
        } else {
            acceptFrom(commands);
        }
        return commands.next - 1;
    }

    private void acceptFrom(ForwardedCommands commands) {
        ByteBuffer entry = commands.early.get(commands.next);
        while (entry != null && propose(entry)) {
            commands.early.remove(commands.next);
            commands.next++;
            entry = commands.early.get(commands.next);
        }
    }

    /** First accepts the reconfiguration for which all others wait, then the others. */
    private void acceptWaiting() {
        forwardedByServer.values().forEach(this::acceptFrom);
        if (!reconfigurations.isWaiting()) {
            forwardedByServer.values().forEach(this::acceptFrom);
        }
    }

    private boolean propose(ByteBuffer entry) {
        ByteBuffer stamped = CommandEntry.stamped(entry, host.clock().wallMillis());
        boolean isAccepted = CommandEntry.changesMembers(entry)
                ? reconfigurations.propose(stamped)
                : !reconfigurations.isWaiting() && log.test(stamped);
        if (isAccepted) {
            sizes.add(entry.remaining());
            pendingSyncs += CommandEntry.isSync(entry) ? 1 : 0;
        }
        return isAccepted;
    }

    // Reference zookeeper#stricter-or-more-robust: a client has moved to another server, but still uses its old
    // connection | pings on the old connection keep the session alive. The old server still answers an empty `multi`.
    // If this server is a follower, it also answers a `sync` | these pings do not keep the session alive. An empty
    // `multi` or a `sync` closes the old connection
    /** Called when a server reports the activity of sessions. Sessions that have moved away from this server are ignored. */
    public void touched(long forwarderId, List<PeerMessage.Touch> touches) {
        long now = host.clock().nanos();
        for (PeerMessage.Touch touch : touches) {
            ServerSession session = state.sessions().find(touch.session());
            if (session != null && session.owner() == forwarderId && !closing.contains(session.id())) {
                expiry.touch(session, now - touch.ageNanos());
            }
        }
    }

    /** Called when a command is applied. Keeps track of the sessions. */
    public void applied(Command command, WriteResult result) {
        if (reconfigurations.isWaiting()) {
            host.execute(this::acceptWaiting);
        }
        if (command instanceof Command.Sync) {
            pendingSyncs--;
        }
        switch (command.sessionEffect()) {
            case NONE -> {}
            case CONNECTS -> connected(command.session(), result);
            case ENDS -> {
                closing.remove(command.session());
                expiry.remove(command.session());
            }
        }
    }

    // Reference zookeeper#stricter-or-more-robust: a client reconnects with a shorter session timeout | the old, longer
    // timeout can still apply | the new, shorter timeout applies
    private void connected(long id, WriteResult result) {
        ServerSession session = result.error().isOk() ? state.sessions().find(id) : null;
        if (session != null && !closing.contains(id)) {
            // A client that connects again may have a shorter timeout now.
            expiry.remove(id);
            expiry.touch(session, host.clock().nanos());
        }
    }

    private Timers.Timer scheduleCheck() {
        checkDueNanos = host.clock().nanos() + tick.toNanos();
        return host.timers().scheduleLoosely(tick, this::check);
    }

    private void check() {
        long now = host.clock().nanos();
        // After a pause of the leader, the reports that waited meanwhile must be handled first. Otherwise sessions
        // would expire
        // because of the pause.
        if (now - checkDueNanos <= tick.toNanos()) {
            expiry.due(now).forEach(this::expire);
        }
        timer = scheduleCheck();
    }

    /** Ends a session, unless its end is already in the log. */
    public void expire(long session) {
        if (closing.contains(session)) {
            return;
        }
        CommandEntry entry = new CommandEntry(
                host.clock().wallMillis(), CommandEntry.LEADERS_OWN, 0, new Command.CloseSession(session));
        if (log.test(entry.toBuffer())) {
            closing.add(session);
            expiry.remove(session);
            host.journal().record("session-expired", "session=0x" + Long.toHexString(session));
        }
    }

    private void deleteContainer(String path) {
        Command command = new Command.Write(NO_SESSION, List.of(), new DeleteContainerRequest(path));
        CommandEntry entry = new CommandEntry(host.clock().wallMillis(), CommandEntry.LEADERS_OWN, 0, command);
        if (log.test(entry.toBuffer())) {
            host.journal().record("container-expired", "path=" + path);
        }
    }

    /** {@return the time at which each session expires if it has no further activity} */
    public SessionExpiry expiry() {
        return expiry;
    }

    /** {@return the number of syncs that are in the log but not applied} */
    public int pendingSyncs() {
        return pendingSyncs;
    }

    /** {@return the sizes of the entries that this leader has accepted} */
    public SizeRange sizes() {
        return sizes;
    }

    public void close() {
        timer.cancel();
        containers.close();
    }

    /** The commands of one server's newest forwarder. All commands below {@code next} are in the log. */
    private static final class ForwardedCommands {

        private final long forwarderId;
        private final TreeMap<Long, ByteBuffer> early = new TreeMap<>();
        private long next = 1;

        ForwardedCommands(long forwarderId) {
            this.forwarderId = forwarderId;
        }
    }
}
