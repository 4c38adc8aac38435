package io.embeddedcluster.parity.behaviour;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.embeddedcluster.parity.behaviour.Stage.ClientSpec;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.Watcher.WatcherType;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;
import org.awaitility.Awaitility;

/**
 * The real client. Records all its results, exceptions and events.
 *
 * <p>Events come on a separate thread. To record the result of a call after all earlier events, each call is followed by an asynchronous
 * call: its callback runs on the same thread as the events.
 */
final class RecordedClient {

    /**
     * All clients have all permissions. The client searches lists of ACLs for null, and lists of {@code List.of} throw an exception for
     * that.
     */
    static final List<ACL> OPEN = Arrays.asList(new ACL(31, new Id("world", "anyone")));

    /** The label of the client's default watcher, which also gets the events of the session. */
    static final String DEFAULT = "default";

    static final int ANY_VERSION = -1;

    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final String name;
    private final Transcript transcript;
    private final Map<String, Watcher> watchers = new HashMap<>();
    private final ZooKeeper zooKeeper;
    private volatile KeeperState state = KeeperState.Disconnected;
    private final AtomicInteger lossCount = new AtomicInteger();
    private volatile boolean isClosing;

    RecordedClient(ClientSpec spec, Transcript transcript) throws Exception {
        this.name = spec.name();
        this.transcript = transcript;
        String connectString = spec.addresses().stream()
                        .map(each -> "127.0.0.1:" + each.getPort())
                        .collect(Collectors.joining(","))
                + spec.root();
        FixedHosts hosts = new FixedHosts(spec.addresses());
        zooKeeper = spec.sessionId() == 0
                ? new ZooKeeper(
                        connectString,
                        spec.timeoutMillis(),
                        watcher(DEFAULT),
                        spec.isReadOnlyEnough(),
                        hosts,
                        spec.config())
                : new ZooKeeper(
                        connectString,
                        spec.timeoutMillis(),
                        watcher(DEFAULT),
                        spec.sessionId(),
                        HexFormat.of().parseHex(spec.password()),
                        spec.isReadOnlyEnough(),
                        hosts,
                        spec.config());
    }

    ZooKeeper zooKeeper() {
        return zooKeeper;
    }

    /** {@return the records so far} */
    List<String> seen() {
        return transcript.seenBy(name);
    }

    // Waiting -----------------------------------------------------------------------------------------------------

    void awaitConnection() {
        awaitState(KeeperState.SyncConnected);
    }

    /** Waits until this is the last recorded state of the session. */
    void awaitState(KeeperState expected) {
        await("state " + expected, () -> state == expected);
    }

    /** Waits for a record that contains this text. */
    void awaitSeen(String text) {
        await(text, () -> seen().stream().anyMatch(line -> line.contains(text)));
    }

    private void await(String what, Callable<Boolean> condition) {
        Awaitility.await(name + " waits for " + what + ", having seen " + seen())
                .atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(5))
                .until(condition);
    }

    /**
     * Returns when the client's server has all earlier writes, and the client has handled their events. To ensure this, the client writes a
     * znode: such a write comes after all earlier ones on each server. A sync is not enough, because a real leader does not wait for a sync
     * of its own clients.
     */
    void settle() throws Exception {
        zooKeeper.multi(List.of(Op.check("/", ANY_VERSION)));
        awaitEvents();
    }

    private void awaitEvents() throws InterruptedException {
        CountDownLatch told = new CountDownLatch(1);
        zooKeeper.exists("/", false, (code, path, context, stat) -> told.countDown(), null);
        if (!told.await(PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
            throw new AssertionError(name + " had no answer within " + PATIENCE + ", having seen " + seen());
        }
    }

    // Taking down -------------------------------------------------------------------------------------------------

    /** {@return the watcher with this name, or null if there is none} */
    Watcher watcher(String label) {
        return label == null ? null : watchers.computeIfAbsent(label, any -> event -> hear(label, event));
    }

    private void hear(String label, WatchedEvent event) {
        if (isClosing && event.getState() == KeeperState.Disconnected) {
            // The server closes the connection of a closed session. It is random whether the client notices this first.
            return;
        }
        if (event.getState() == KeeperState.Closed
                && (state == KeeperState.Expired || state == KeeperState.AuthFailed)) {
            // After the end of the session, it is random whether the client still reports that it is closed.
            return;
        }
        String text = "told " + event.getType() + " " + event.getState() + " " + event.getPath() + " zxid="
                + Transcript.zxid(event.getZxid());
        transcript.addEvent(name, event, text, label);
        if (event.getType() == Watcher.Event.EventType.None) {
            state = event.getState();
            if (state == KeeperState.Disconnected) {
                lossCount.incrementAndGet();
            }
        }
    }

    /** Adds a record. */
    void note(String text) {
        transcript.add(name, text);
    }

    /** Makes a call, and records its result. */
    void call(String what, Call call) throws Exception {
        String outcome = outcome(call);
        awaitEvents();
        note(what + " -> " + outcome);
    }

    /** Makes a call that loses the connection or finds an expired session, and records its result. */
    void lose(String what, Call call) throws Exception {
        int before = lossCount.get();
        int lineCount = transcript.lineCount(name);
        String outcome = outcome(call);
        await(
                "the loss of its connection by " + what + " -> " + outcome,
                () -> state != KeeperState.SyncConnected || lossCount.get() > before);
        transcript.addAtLoss(name, lineCount, what + " -> " + outcome);
    }

    private String outcome(Call call) throws Exception {
        try {
            return Results.text(call.on(zooKeeper), transcript);
        } catch (KeeperException e) {
            return e.code() + " " + e.getMessage()
                    + (e.getResults() == null ? "" : " " + Results.text(e.getResults(), transcript));
        } catch (IllegalArgumentException | IllegalStateException e) {
            return e.toString();
        }
    }

    // Operations --------------------------------------------------------------------------------------------------

    /** Creates a znode, and records its stat. */
    void create(String path, CreateMode mode) throws Exception {
        create(path, "", OPEN, mode, -1);
    }

    void create(String path, String data, List<ACL> acl, CreateMode mode, long ttlMillis) throws Exception {
        call("create " + path + " " + mode + " " + Results.text(acl, transcript) + " ttl=" + ttlMillis, client -> {
            Stat stat = new Stat();
            byte[] bytes = data == null ? null : data.getBytes(UTF_8);
            return Arrays.asList(client.create(path, bytes, acl, mode, stat, ttlMillis), stat);
        });
    }

    void delete(String path, int version) throws Exception {
        call("delete " + path + " " + version, client -> {
            client.delete(path, version);
            return null;
        });
    }

    void exists(String path, String watcher) throws Exception {
        call(
                "exists " + path + watching(watcher),
                client -> DEFAULT.equals(watcher) ? client.exists(path, true) : client.exists(path, watcher(watcher)));
    }

    void get(String path, String watcher) throws Exception {
        call("get " + path + watching(watcher), client -> {
            Stat stat = new Stat();
            byte[] data = DEFAULT.equals(watcher)
                    ? client.getData(path, true, stat)
                    : client.getData(path, watcher(watcher), stat);
            return Arrays.asList(data, stat);
        });
    }

    void set(String path, String data, int version) throws Exception {
        call("set " + path + " " + version, client -> client.setData(path, data.getBytes(UTF_8), version));
    }

    void set(String path, String data) throws Exception {
        set(path, data, ANY_VERSION);
    }

    void children(String path, String watcher) throws Exception {
        call("children " + path + watching(watcher), client -> {
            Stat stat = new Stat();
            List<String> names = DEFAULT.equals(watcher)
                    ? client.getChildren(path, true, stat)
                    : client.getChildren(path, watcher(watcher), stat);
            return Arrays.asList(names, stat);
        });
    }

    void names(String path, String watcher) throws Exception {
        call(
                "names " + path + watching(watcher),
                client -> DEFAULT.equals(watcher)
                        ? client.getChildren(path, true)
                        : client.getChildren(path, watcher(watcher)));
    }

    private static String watching(String watcher) {
        return watcher == null ? "" : " watched by " + watcher;
    }

    void acl(String path) throws Exception {
        call("acl " + path, client -> {
            Stat stat = new Stat();
            return Arrays.asList(client.getACL(path, stat), stat);
        });
    }

    void setAcl(String path, int version, ACL... acl) throws Exception {
        call(
                "set acl " + path + " " + version + " " + Results.text(List.of(acl), transcript),
                client -> client.setACL(path, Arrays.asList(acl), version));
    }

    void sync(String path) throws Exception {
        call("sync " + path, client -> {
            client.sync(path);
            return null;
        });
    }

    void countBelow(String path) throws Exception {
        call("count below " + path, client -> client.getAllChildrenNumber(path));
    }

    void ephemerals() throws Exception {
        call("ephemerals", client -> client.getEphemerals());
    }

    void ephemerals(String prefix) throws Exception {
        call("ephemerals " + prefix, client -> client.getEphemerals(prefix));
    }

    void multi(Op... ops) throws Exception {
        call("multi " + Arrays.stream(ops).map(Results::text).toList(), client -> client.multi(List.of(ops)));
    }

    void whoAmI() throws Exception {
        call(
                "who am I",
                client -> client.whoAmI().stream()
                        .map(each -> each.getAuthScheme() + ":" + each.getUser())
                        .toList());
    }

    void addWatch(String path, String watcher, AddWatchMode mode) throws Exception {
        call("add watch " + path + " " + mode + watching(watcher), client -> {
            if (DEFAULT.equals(watcher)) {
                client.addWatch(path, mode);
            } else {
                client.addWatch(path, watcher(watcher), mode);
            }
            return null;
        });
    }

    void removeWatches(String path, String watcher, WatcherType type, boolean isLocal) throws Exception {
        call("remove watches " + path + " " + type + " local=" + isLocal + " of " + watcher, client -> {
            client.removeWatches(path, watcher(watcher), type, isLocal);
            return null;
        });
    }

    void removeAllWatches(String path, WatcherType type, boolean isLocal) throws Exception {
        call("remove all watches " + path + " " + type + " local=" + isLocal, client -> {
            client.removeAllWatches(path, type, isLocal);
            return null;
        });
    }

    /** Authenticates the client. There is no answer if this succeeds. If it fails, the session gets an event. */
    void authenticate(String scheme, String proof) throws Exception {
        call("authenticate " + scheme + " " + proof, client -> {
            client.addAuthInfo(scheme, proof.getBytes(UTF_8));
            return null;
        });
    }

    /** Closes the client, and returns when it has handled all events. */
    void close() throws InterruptedException {
        isClosing = true;
        if (!zooKeeper.close((int) PATIENCE.toMillis())) {
            throw new AssertionError(name + " did not end within " + PATIENCE + ", having seen " + seen());
        }
    }

    /** Closes the client after a test, without recording anything. */
    void end() {
        try {
            zooKeeper.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** A call of a client method. */
    @FunctionalInterface
    interface Call {

        Object on(ZooKeeper client) throws Exception;
    }
}
