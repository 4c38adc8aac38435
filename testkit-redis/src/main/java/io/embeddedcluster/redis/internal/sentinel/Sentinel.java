package io.embeddedcluster.redis.internal.sentinel;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.redis.internal.command.HostNames;
import io.embeddedcluster.redis.internal.command.Information;
import io.embeddedcluster.redis.internal.command.Subscriptions;
import io.embeddedcluster.redis.internal.history.WriteLedger;
import io.embeddedcluster.redis.internal.replication.Directory;
import io.embeddedcluster.redis.internal.slots.HashSlot;
import io.embeddedcluster.redis.internal.wire.Bytes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * One run of a sentinel. It talks to the servers and to the other sentinels with the commands of Redis, over links that faults can break.
 *
 * <p>Not modelled: several masters, servers that join later, and notification scripts.
 *
 * @spec https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/ High availability with Redis Sentinel
 */
public final class Sentinel {

    /** The longest time between two rounds. The times are random, so that the sentinels rarely begin elections together. */
    static final int TICK_MILLIS = 100;

    /** A sentinel that has stood still for this time trusts none of its timers. Redis calls this state tilt. */
    private static final long STANDSTILL_MILLIS = 2_000;

    final Host host;
    final SentinelSeat seat;
    final SentinelState state;
    final Failover failover;
    final List<OtherSentinel> others = new ArrayList<>();

    private final Map<Integer, WatchedServer> servers = new LinkedHashMap<>();
    private final Directory directory;
    private final WriteLedger ledger;
    private final Subscriptions subscriptions;
    private final RandomGenerator random;
    private long tickMillis;
    private long tiltMillis = Peer.LONG_AGO;
    private boolean isTilted;
    private boolean isMasterAgreedDown;

    /** @param subscriptions of the sentinel's clients, which get its events */
    public Sentinel(
            Host host, SentinelSeat seat, Directory directory, WriteLedger ledger, Subscriptions subscriptions) {
        this.host = host;
        this.seat = seat;
        this.directory = directory;
        this.ledger = ledger;
        this.subscriptions = subscriptions;
        this.random = host.random("sentinel");
        this.state = new SentinelState(host.disk(), seat.serverPorts().get(0));
        this.failover = new Failover(this);
    }

    /** Reads the file of the last run, and begins to watch. A damaged file ends the node by {@code exit}. */
    public void start(Function<String, ? extends Error> exit) {
        state.load(seat.serverPorts(), exit);
        seat.serverPorts().forEach(port -> servers.put(port, new WatchedServer(this, port)));
        seat.sentinelPorts().stream()
                .filter(port -> port != host.network().port())
                .forEach(port -> others.add(new OtherSentinel(this, port)));
        tickMillis = host.clock().millis();
        host.execute(this::tick);
    }

    private void tick() {
        watchOwnClock();
        peers().forEach(Peer::talk);
        if (!isTilted) {
            peers().forEach(Peer::judge);
            countOpinions();
            failover.proceed();
            if (master().isDown()) {
                others.forEach(OtherSentinel::askIfDue);
            }
        }
        host.timers().schedule(Duration.ofMillis(random.nextInt(TICK_MILLIS / 2, TICK_MILLIS)), this::tick);
    }

    private void watchOwnClock() {
        long now = host.clock().millis();
        if (now - tickMillis > STANDSTILL_MILLIS) {
            tiltMillis = now;
        }
        tickMillis = now;
        if (isTilted != (now - tiltMillis < spec().tiltMillis())) {
            isTilted = !isTilted;
            publish(isTilted ? "+tilt" : "-tilt", "#tilt mode " + (isTilted ? "entered" : "exited"));
        }
    }

    /** The master is objectively down if a quorum of the sentinels misses it, with this sentinel among them. */
    private void countOpinions() {
        long count = master().isDown()
                ? 1 + others.stream().filter(OtherSentinel::missesMaster).count()
                : 0;
        if (isMasterAgreedDown != (count >= spec().quorum())) {
            isMasterAgreedDown = !isMasterAgreedDown;
            publish(
                    isMasterAgreedDown ? "+odown" : "-odown",
                    describe(master()) + (isMasterAgreedDown ? " #quorum " + count + "/" + spec().quorum() : ""));
        }
    }

    Hello hello() {
        return new Hello(
                host.network().port(),
                state.currentEpoch,
                spec().masterName(),
                announcedMasterPort(),
                state.configEpoch);
    }

    /** Handles a message on the channel of the sentinels. */
    void hear(String message) {
        Hello.parse(message)
                .filter(hello ->
                        hello.masterName().equals(spec().masterName()) && servers.containsKey(hello.masterPort()))
                .ifPresent(hello -> others.stream()
                        .filter(other -> other.port == hello.port())
                        .forEach(sender -> hear(sender, hello)));
    }

    private void hear(OtherSentinel sender, Hello hello) {
        sender.heard();
        learnEpoch(hello.currentEpoch());
        if (seat.rules().adopts(state.configEpoch, hello.configEpoch())) {
            state.configEpoch = hello.configEpoch();
            if (hello.masterPort() != state.masterPort) {
                publish("+config-update-from", sender);
            }
            switchTo(hello.masterPort());
        }
    }

    void learnEpoch(long epoch) {
        if (epoch > state.currentEpoch) {
            state.currentEpoch = epoch;
            save(() -> {});
            publish("+new-epoch", Long.toString(epoch));
        }
    }

    void switchTo(int masterPort) {
        failover.masterSwitched();
        if (masterPort != state.masterPort) {
            publish(
                    "+switch-master",
                    spec().masterName() + " " + address(state.masterPort) + " " + address(masterPort));
            state.masterPort = masterPort;
            isMasterAgreedDown = false;
            others.forEach(OtherSentinel::masterSwitched);
            servers.values().forEach(WatchedServer::masterSwitched);
            replicas().forEach(replica -> publish("+slave", replica));
        }
        save(() -> {});
    }

    void save(Runnable then) {
        state.save(announcedMasterPort(), then);
    }

    /** Lets the check compare the masters of each epoch. */
    void noteElection(WatchedServer winner, long epoch) {
        BitSet allSlots = new BitSet();
        allSlots.set(0, HashSlot.COUNT);
        ledger.elected(new WriteLedger.Election(nameOf(winner.port), epoch, allSlots));
    }

    void publish(String event, Peer subject) {
        publish(event, subject, "");
    }

    void publish(String event, Peer subject, String ending) {
        publish(event, describe(subject) + ending, "peer=" + nameOf(subject.port) + ending);
    }

    void publish(String event, String text) {
        publish(event, text, text);
    }

    private void publish(String event, String text, String forJournal) {
        host.journal().record("sentinel-event", event + " " + forJournal);
        subscriptions.publish(Bytes.of(event), Bytes.of(text));
    }

    private String describe(Peer peer) {
        return peer.kind() + " " + peer.name() + " " + address(peer.port)
                + (peer.equals(master()) ? "" : " @ " + spec().masterName() + " " + address(state.masterPort));
    }

    private String address(int port) {
        return spec().host() + " " + port;
    }

    /** {@return the id with which the sentinel asks for votes} */
    public String id() {
        return SentinelSeat.id(host.network().port());
    }

    SentinelSpec spec() {
        return seat.spec();
    }

    NodeName nameOf(int port) {
        return directory.find(HostNames.IP, port).orElseThrow();
    }

    WatchedServer master() {
        return Objects.requireNonNull(servers.get(state.masterPort));
    }

    /** {@return the master for clients and for other sentinels} They learn of a promotion before the failover has ended. */
    int announcedMasterPort() {
        return failover.successor().orElse(master()).port;
    }

    List<WatchedServer> replicas() {
        return servers.values().stream()
                .filter(server -> server.port != state.masterPort)
                .toList();
    }

    List<Peer> peers() {
        List<Peer> all = new ArrayList<>(servers.values());
        all.addAll(others);
        return all;
    }

    boolean isTilted() {
        return isTilted;
    }

    boolean isMasterAgreedDown() {
        return isMasterAgreedDown;
    }

    /** {@return the section of {@code INFO}} */
    public Map<String, ?> fields() {
        String status = isMasterAgreedDown ? "odown" : master().isDown() ? "sdown" : "ok";
        return Information.fields(
                "sentinel_masters",
                1,
                "sentinel_tilt",
                isTilted ? 1 : 0,
                "master0",
                "name=" + spec().masterName() + ",status=" + status + ",address=" + spec().host() + ":"
                        + state.masterPort + ",slaves=" + replicas().size() + ",sentinels=" + spec().count());
    }
}
