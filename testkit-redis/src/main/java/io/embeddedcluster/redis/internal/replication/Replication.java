package io.embeddedcluster.redis.internal.replication;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.host.Stream;
import io.embeddedcluster.internal.host.StreamHandler;
import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.ClientState;
import io.embeddedcluster.redis.internal.command.HostNames;
import io.embeddedcluster.redis.internal.command.OutputLimit;
import io.embeddedcluster.redis.internal.command.Settings;
import io.embeddedcluster.redis.internal.effect.Effect;
import io.embeddedcluster.redis.internal.effect.EffectWriter;
import io.embeddedcluster.redis.internal.history.Branch.Reason;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.Numbers;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** The part of one server in replication: as a master, as a replica, or as both. Time counts in whole seconds, as in Redis. */
public final class Replication {

    /** The reply to clients that wait while their server becomes a replica. Their connections are then closed. */
    public static final Reply ROLE_CHANGED =
            Reply.error("UNBLOCKED force unblock from blocking operation, instance state changed (master -> replica?)");

    private static final long NEVER_HEARD_MILLIS = Long.MAX_VALUE / 4;
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final Host host;
    private final Settings settings;
    private final Settings.Current backlogSize;
    private final Settings.Current leastReplicas;
    private final Directory directory;
    private final ReplicatedData data;
    private final AckWaiters waiters;
    private final Handover handover;
    private final EffectWriter writer = new EffectWriter();
    private final List<ReplicaLink> replicas = new ArrayList<>();
    private History history;
    private long offset;
    private @Nullable Backlog backlog;
    private @Nullable MasterLink master;
    private long intervals;
    private long goodReplicas;
    private Runnable whenConnected = () -> {};
    /** The offset at one moment, and how much the disk must have to include it. */
    private long markedOffset = -1;

    private long markedPosition;
    private long durableOffset = -1;

    /** Makes a server that is a master without replicas. */
    public Replication(Host host, Settings settings, Directory directory, ReplicatedData data) {
        this.host = host;
        this.settings = settings;
        this.backlogSize = settings.current("repl-backlog-size");
        this.leastReplicas = settings.current("min-replicas-to-write");
        this.directory = directory;
        this.data = data;
        this.waiters = new AckWaiters(host.timers(), this);
        this.handover = new Handover(host.timers(), this);
        this.history = History.begin(host.random("replication"));
    }

    /** Begins to follow the master that the configuration names. */
    public void start() {
        settings.onChange(this::countGoodReplicas);
        String[] wanted = settings.text("replicaof").split(" ", 2);
        if (wanted.length == 2) {
            follow(wanted[0], Integer.parseInt(wanted[1]));
        }
        host.timers().scheduleLoosely(INTERVAL, this::tick);
    }

    private void tick() {
        long timeout = settings.number("repl-timeout");
        MasterLink link = master;
        if (link == null) {
            data.history().seen();
        }
        if (link != null) {
            if (link.state() != MasterLink.State.CONNECT && link.silentMillis() > timeout * 1_000) {
                host.journal().record("master-timeout", "seconds=" + timeout);
                link.disconnect();
            }
            link.connect();
            link.confirm();
        } else if (!replicas.isEmpty()
                && intervals++ % settings.number("repl-ping-replica-period") == 0
                && !handover.isActive()) {
            // During a handover, a ping would move the offset that the replica must reach, and writes would wait
            // another second.
            feed(EffectWriter.command(Call.command("PING")));
        }
        List.copyOf(replicas).stream()
                .filter(replica -> replica.lagSeconds() > timeout)
                .forEach(ReplicaLink::disconnect);
        countGoodReplicas();
        host.timers().scheduleLoosely(INTERVAL, this::tick);
    }

    // ---- as a master

    /** Sends the effects of one command, transaction or script to all replicas. A replica has no effects of its own. */
    public void add(List<Effect> group) {
        if (master == null && backlog != null) {
            feed(writer.write(group));
        }
    }

    private void feed(ByteBuffer bytes) {
        Backlog present = backlog;
        if (present != null) {
            long start = offset;
            offset += bytes.remaining();
            present.add(bytes, backlogSize.number());
            data.whenVisible(() -> List.copyOf(replicas).forEach(replica -> replica.send(start + 1, bytes)));
        }
    }

    /**
     * Serves a replica from now on.
     *
     * @param request the first request on the stream, {@code PSYNC}
     * @return the handler for all that follows on the stream
     */
    public StreamHandler attach(Stream stream, List<Bytes> request) {
        if (request.size() > 5) {
            // The old master hands its role to this replica.
            lead();
        }
        String wantedId = request.get(1).text();
        long wantedOffset = Numbers.whole(request.get(2)).orElseThrow();
        long port = Numbers.whole(request.get(3)).orElseThrow();
        ReplicaLink.Address address = new ReplicaLink.Address(request.get(4).text(), port);
        if (master != null && !master.isUp()) {
            stream.send(EffectWriter.command(Call.command("NOMASTERLINK")));
            return new ReplicaLink(this, stream, address, Long.MAX_VALUE, false);
        }
        if (backlog == null) {
            history = History.begin(host.random("replication"));
            data.history().begin(Reason.NEW_ID, history.id(), offset);
            backlog = new Backlog(offset + 1);
        }
        // Reference redis#defaults-and-times: when a master first pings a replica. Clients ignore the replica until
        // then | within 10 s | within 1 s
        if (replicas.isEmpty()) {
            intervals = 0;
        }
        // Reference redis#defaults-and-times: a master begins the full synchronization of a replica | after 5 s | at
        // once
        boolean continues = history.includes(wantedId, wantedOffset) && backlog.reachesTo(wantedOffset);
        ReplicaLink replica = new ReplicaLink(this, stream, address, offset + 1, continues);
        if (continues) {
            stream.send(EffectWriter.command(Call.command("CONTINUE", history.id())));
            stream.send(backlog.from(wantedOffset));
        } else {
            writer.forgetDatabase();
            replica.sendSnapshot(data, history.id(), offset);
        }
        host.journal()
                .record("replica-attached", "peer=" + stream.peer() + " offset=" + offset + " partial=" + continues);
        replicas.add(replica);
        countGoodReplicas();
        return replica;
    }

    String announcedHost() {
        return settings.text(HostNames.OF_REPLICA);
    }

    /** Ends the link of a replica that does not read. The replica will need all data again. */
    void drop(ReplicaLink replica, long bytes) {
        host.journal()
                .record(
                        "client-dropped",
                        "peer=" + replica.peer() + " reason=" + OutputLimit.SETTING + " bytes=" + bytes);
        replica.disconnect();
    }

    void forget(ReplicaLink replica) {
        replicas.remove(replica);
    }

    /** Forgets a client whose connection has ended. */
    public void forget(ClientState client) {
        waiters.forget(client);
    }

    /** Serves the clients that wait for replicas or disks, because one of them has more writes now. */
    public void confirmed() {
        countGoodReplicas();
        waiters.serve();
        handover.proceed();
    }

    /** {@return whether a client waits for replicas or disks} */
    public boolean isWaiting(ClientState client) {
        return waiters.has(client);
    }

    /** {@return whether each connected replica has confirmed that it has the data} */
    public boolean areReplicasOnline() {
        return replicas.stream().allMatch(ReplicaLink::isOnline);
    }

    /** Lets this server and its replicas sync for a client that waits for their disks. */
    void askForSyncs() {
        data.syncForWaiter(() -> {});
        if (settings.isOn("aof-sync-on-wait")) {
            feed(EffectWriter.command(Call.command("REPLCONF", "SYNC")));
        }
    }

    /** Syncs this replica, because a client of its master waits. */
    void syncForMaster(Runnable synced) {
        History before = history;
        long syncedOffset = offset;
        long position = data.position();
        data.syncForWaiter(() -> {
            if (history.equals(before) && data.isDurable(position)) {
                durableOffset = Math.max(durableOffset, syncedOffset);
            }
            synced.run();
        });
    }

    private void countGoodReplicas() {
        long mostLag = settings.number("min-replicas-max-lag");
        goodReplicas = replicas.stream()
                .filter(replica -> replica.isOnline() && replica.lagSeconds() <= mostLag)
                .count();
    }

    /** {@return whether this master has as many replicas as the configuration demands for writes} */
    public boolean hasEnoughReplicas() {
        return master != null || goodReplicas >= leastReplicas.number() || settings.number("min-replicas-max-lag") == 0;
    }

    /** Asks all replicas to confirm their offsets at once. */
    void askForConfirmation() {
        feed(EffectWriter.command(Call.command("REPLCONF", "GETACK", "*")));
    }

    // ---- as a replica

    /** Makes this server a replica. It keeps its data until the master has sent other data. Does nothing if it follows this master already. */
    public void follow(String masterHost, int port) {
        follow(masterHost, port, false);
    }

    /** @param isHandover whether the other server becomes a master by this */
    void follow(String masterHost, int port, boolean isHandover) {
        MasterLink old = master;
        if (old != null && old.isTo(masterHost, port)) {
            return;
        }
        if (old == null) {
            data.history().seen();
        } else {
            old.disconnect();
        }
        host.journal().record("became-replica", "master=" + masterHost + ":" + port + " offset=" + offset);
        MasterLink link = new MasterLink(host, this, directory, masterHost, port);
        master = link;
        waiters.refuseAll(ROLE_CHANGED);
        data.roleChanged(true);
        link.connect(isHandover);
    }

    /** Makes this server a master with the data that it has. Does nothing if it is a master already. */
    public void lead() {
        MasterLink old = master;
        if (old != null) {
            master = null;
            old.disconnect();
            host.journal().record("became-master", "offset=" + offset);
            history = history.next(offset, host.random("replication"));
            data.history().begin(Reason.PROMOTION, history.id(), offset);
            writer.forgetDatabase();
            disconnectReplicas();
            data.roleChanged(false);
        }
    }

    private void disconnectReplicas() {
        List.copyOf(replicas).forEach(ReplicaLink::disconnect);
    }

    /** The master has sent all its data. */
    void replaced(String id, long newOffset, Queue<ByteBuffer> snapshot) {
        disconnectReplicas();
        data.replace(snapshot);
        history = History.of(id);
        offset = newOffset;
        durableOffset = -1;
        markedOffset = newOffset;
        markedPosition = data.position();
        backlog = new Backlog(offset + 1);
    }

    /** The master continues where this replica has stopped. */
    void continued(String id) {
        if (!id.equals(history.id())) {
            history = history.next(offset, id);
            data.history().follow(id);
            disconnectReplicas();
        }
        if (backlog == null) {
            backlog = new Backlog(offset + 1);
        }
    }

    /** This replica has the data of its master now. */
    void connected() {
        whenConnected.run();
    }

    /** Sets what happens each time this replica has got the data of its master. */
    public void whenConnected(Runnable listener) {
        whenConnected = listener;
    }

    /** Passes on a part of the stream, which this replica has applied. */
    void received(ByteBuffer bytes) {
        feed(bytes);
    }

    // ---- what others may know

    /** {@return the master, if this server is a replica} */
    Optional<MasterLink> master() {
        return Optional.ofNullable(master);
    }

    /** {@return the address of the master that this server follows, as {@code host:port}} */
    public Optional<String> masterAddress() {
        return master().map(link -> link.masterHost() + ":" + link.masterPort());
    }

    /** {@return the name of the master, if this server is a replica with a connection to it} */
    public Optional<NodeName> connectedMaster() {
        return master().filter(MasterLink::isUp).flatMap(link -> directory.find(link.masterHost(), link.masterPort()));
    }

    /** {@return whether this server follows a master} */
    public boolean isReplica() {
        return master != null;
    }

    /** {@return whether the data of this server can be old, because it is a replica without a connection to its master} */
    public boolean isStale() {
        return master != null && !master.isUp();
    }

    /**
     * Returns for how long this replica has not heard its master, in milliseconds; 0 for a master. This is very long if it has not heard it since
     * its start.
     */
    public long masterSilenceMillis() {
        if (master == null) {
            return 0;
        }
        if (master.isUp()) {
            return master.silentMillis();
        }
        return master.downSinceSecond() < 0 ? NEVER_HEARD_MILLIS : (second() - master.downSinceSecond()) * 1_000;
    }

    /** {@return the position of this server in the stream} */
    public long offset() {
        return offset;
    }

    /** {@return up to which offset the disk of this server has the stream; -1 if it has nothing} */
    long durableOffset() {
        if (data.isDurable(markedPosition)) {
            durableOffset = Math.max(durableOffset, markedOffset);
            markedPosition = data.position();
            markedOffset = offset;
        }
        return data.isDurable(markedPosition) ? markedOffset : durableOffset;
    }

    /** {@return the replication id} */
    public String id() {
        return history.id();
    }

    History history() {
        return history;
    }

    Optional<Backlog> backlog() {
        return Optional.ofNullable(backlog);
    }

    List<ReplicaLink> replicas() {
        return replicas;
    }

    long goodReplicas() {
        return goodReplicas;
    }

    AckWaiters waiters() {
        return waiters;
    }

    Handover handover() {
        return handover;
    }

    ReplicatedData data() {
        return data;
    }

    long second() {
        return host.clock().wallMillis() / 1_000;
    }
}
