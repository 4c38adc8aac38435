package io.embeddedcluster.redis.internal.slots;

import io.embeddedcluster.internal.host.DiskException;
import io.embeddedcluster.internal.host.DiskFile;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.redis.internal.data.RandomId;
import io.embeddedcluster.redis.internal.replication.Directory;
import io.embeddedcluster.redis.internal.wire.Bytes;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A node of a cluster, running on a host.
 *
 * <p>Messages and replies wait until the state before them is on the disk, because a real server does nothing else while it saves. If its disk
 * fails, the node ends.
 *
 * <p>Threading: the event loop of the node. Determinism: depends only on the host.
 */
public final class ClusterMember {

    private static final String STATE_FILE = "nodes.conf";

    /** observed: Redis needs 10 to 20 ms. */
    private static final Duration WAKING_TIME = Duration.ofMillis(10);

    private final Host host;
    private final DiskFile file;
    private final ClusterRules rules;
    private final Function<String, ? extends Error> exit;
    private final ClusterCore core;
    private final ClusterAdmin admin;
    private final NodeLines lines;
    private List<Runnable> waiting = new ArrayList<>();
    /** The events of the cluster that wait until the requests of clients after a pause are served. */
    private final List<Runnable> afterPause = new ArrayList<>();

    private boolean isWaking;
    private int runningSyncs;
    private long sentCount;
    private long receivedCount;
    private boolean wasOk;

    /**
     * Loads the state of the last run from the disk of the host.
     *
     * @param settings of the cluster, which can change at any time
     * @param seat the place of this node in its cluster, for the first start
     * @param directory finds the other nodes
     * @param exit ends the node, and returns the exception that stops the present task
     */
    public ClusterMember(
            Supplier<ClusterSpec> settings,
            Host host,
            LocalServer server,
            ClusterPlan.Seat seat,
            Directory directory,
            Function<String, ? extends Error> exit) {
        this(settings, new ClusterRules(), host, server, seat, directory, exit);
    }

    /** Makes a node with other rules, so that a test can show what goes wrong without a rule. */
    ClusterMember(
            Supplier<ClusterSpec> settings,
            ClusterRules rules,
            Host host,
            LocalServer server,
            ClusterPlan.Seat seat,
            Directory directory,
            Function<String, ? extends Error> exit) {
        this.host = host;
        this.rules = rules;
        this.exit = exit;
        boolean isKnown = host.disk().exists(STATE_FILE);
        this.file = host.disk().open(STATE_FILE);
        RandomGenerator random = host.random("cluster");
        NodeTable table = isKnown ? NodeLines.read(text(file)) : seat.firstTable();
        Bus bus = new Bus(
                seat.address(),
                table,
                server,
                (to, message) -> directory.find(to.host(), to.port()).ifPresent(name -> {
                    ByteBuffer bytes = BusWriter.write(message);
                    sentCount++;
                    waiting.add(() -> host.network().send(name, bytes));
                }),
                host.clock()::millis);
        Surroundings around = new Surroundings(settings, rules, table, server, bus, host.clock()::millis, random);
        this.core = new ClusterCore(around, !isKnown && seat.isConnected());
        this.admin = new ClusterAdmin(core, () -> RandomId.next(random));
        this.lines = new NodeLines(
                table,
                millis -> millis + host.clock().wallMillis() - host.clock().millis());
    }

    private static String text(DiskFile file) {
        return StandardCharsets.UTF_8.decode(file.read(0, (int) file.length())).toString();
    }

    /** Begins to talk to the other nodes. */
    public void start() {
        core.start();
        host.network()
                .onMessage((sender, bytes) -> BusReader.read(bytes)
                        .ifPresent(message -> whenAwake(() -> {
                            receivedCount++;
                            core.receive(message);
                        })));
        tick();
    }

    /** The process of the node stands still. */
    public void paused() {
        isWaking = true;
    }

    /**
     * The process goes on. A real server first serves the requests that wait in its sockets, and then learns what has happened in its cluster. So it
     * acknowledges writes although a replica has replaced it.
     */
    public void resumed() {
        host.timers().schedule(WAKING_TIME, () -> {
            isWaking = false;
            List<Runnable> events = List.copyOf(afterPause);
            afterPause.clear();
            events.forEach(this::event);
        });
    }

    private void whenAwake(Runnable event) {
        if (isWaking) {
            afterPause.add(event);
        } else {
            event(event);
        }
    }

    private void tick() {
        whenAwake(core::tick);
        host.timers().scheduleLoosely(Duration.ofMillis(ClusterCore.TICK_MILLIS), this::tick);
    }

    private void event(Runnable event) {
        event.run();
        if (isOk() != wasOk) {
            wasOk = !wasOk;
            host.journal()
                    .record(
                            wasOk ? "cluster-ok" : "cluster-down",
                            "slots=" + table().myself().ranges());
        }
        saveAndSend();
    }

    private void saveAndSend() {
        List<Runnable> batch = waiting;
        waiting = new ArrayList<>();
        boolean isChanged = core.table().takeChanged();
        if (isChanged) {
            String state = lines.state(core.table().lastVoteEpoch());
            file.replace(StandardCharsets.UTF_8.encode(state));
        }
        if (isChanged || runningSyncs > 0) {
            runningSyncs++;
            file.sync(failure -> synced(failure, rules.sendsAfterSync() ? batch : List.of()));
        }
        if (runningSyncs == 0 || !rules.sendsAfterSync()) {
            batch.forEach(Runnable::run);
        }
    }

    private void synced(@Nullable DiskException failure, List<Runnable> batch) {
        runningSyncs--;
        if (failure != null) {
            throw exit.apply("Could not save the state of the cluster: " + failure);
        }
        batch.forEach(Runnable::run);
    }

    /** Runs an action when all changes so far are on the disk: at once, if nothing has changed. Must be called with each reply to a client. */
    public void whenSaved(Runnable action) {
        event(() -> waiting.add(action));
    }

    // Reference redis#cluster-and-sentinels: While a fault delays the messages between the nodes, one `PUBLISH` can
    // overtake another `PUBLISH`.
    /**
     * Passes a message of a client to the other nodes.
     *
     * @param isSharded whether only the nodes with the slot of the channel get it
     */
    public void publish(Bytes channel, Bytes message, boolean isSharded) {
        event(() -> core.publish(new BusMessage.Publication(channel, message, isSharded)));
    }

    /** This replica has the data of its master now. */
    public void dataArrived() {
        event(core::tellThatDataHasArrived);
    }

    /** {@return the changes that users can make} */
    public ClusterAdmin admin() {
        return admin;
    }

    /** {@return what this node knows of the cluster} */
    public NodeTable table() {
        return core.table();
    }

    /** {@return the owner of a slot, if this node knows any} */
    public Optional<SlotOwner> ownerOf(int slot) {
        return table().owner(slot).map(owner -> new SlotOwner(owner.address().forClients(), owner.configEpoch()));
    }

    /** {@return the nodes as text} */
    public NodeLines lines() {
        return lines;
    }

    /** {@return whether the state of the cluster is {@code ok}, so that this node serves keys} */
    public boolean isOk() {
        return core.isOk();
    }

    /** {@return whether this node serves all slots that have an owner, and knows that each replica has data, so that clients find all nodes} */
    public boolean isReady() {
        return (isOk() || table().voterCount() == 0)
                && table().all().stream().allMatch(node -> node.isMaster() || offsetOf(node) != 0);
    }

    /** {@return the settings as they are now} */
    public ClusterSpec spec() {
        return core.around().spec();
    }

    /** {@return the server with the data of this node} */
    public LocalServer server() {
        return core.around().server();
    }

    /** {@return the offset of replication of a node, as far as this node knows it} */
    public long offsetOf(KnownNode node) {
        return node.equals(table().myself()) ? server().offset() : node.offset();
    }

    /** {@return how many messages this node has sent to other nodes since its start} */
    public long sentCount() {
        return sentCount;
    }

    /** {@return how many messages this node has got from other nodes since its start} */
    public long receivedCount() {
        return receivedCount;
    }
}
