package io.embeddedcluster.internal.kafka.znode;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.kafka.metadata.BrokerRegistration;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Keeps a broker's {@link MetadataImage} up to date with the znodes.
 *
 * <p>After each connect it watches the znodes, waits until the server is up to date ({@code sync}), and reads everything. This takes three
 * round trips, even with many topics. From then on it reads the znodes that watch events name, in rounds. Changes that arrive during one
 * round belong to the next round. Each round makes at most one new image.
 *
 * <p>A deletion needs no read, so the death of a broker is known as soon as its event arrives. An image never has a topic whose deletion is
 * in its {@link MetadataImage#topicDeletions}. If the content of a znode is invalid, the image keeps the earlier content.
 *
 * <p>Threading: the broker's event loop.
 */
public final class MetadataWatcher implements ZnodeStore.Listener {

    private final Host host;
    private final ZnodeStore tree;
    private final List<MetadataListener> listeners = new ArrayList<>();
    private final List<Barrier> barriers = new ArrayList<>();
    private final Map<String, Boolean> changed = new LinkedHashMap<>();
    private final Set<String> malformed = new TreeSet<>();

    private final SortedMap<Integer, BrokerRegistration> knownBrokers = new TreeMap<>();
    private MetadataImage image = MetadataImage.EMPTY;
    private ZnodeSnapshot snapshot = new ZnodeSnapshot();
    private boolean isLoaded;
    private boolean isRoundUnderWay;
    private boolean isRoundScheduled;
    private int round;
    private long roundZxid;
    private long imageZxid;
    private int pendingReads;
    private Runnable whenRead = () -> {};

    /** Watches a store that is not started yet. */
    public MetadataWatcher(Host host, ZnodeStore tree) {
        this.host = host;
        this.tree = tree;
        tree.listen(this);
    }

    /** Adds a listener. Listeners are called in the order in which they were added. */
    public void listen(MetadataListener listener) {
        listeners.add(listener);
    }

    /** {@return the newest image; {@link MetadataImage#EMPTY} until everything has been read once} */
    public MetadataImage image() {
        return image;
    }

    /** Notes brokers that belong to the cluster, even if they are stopped. The znodes have only running brokers. */
    public void remember(Collection<BrokerRegistration> brokers) {
        brokers.forEach(broker -> knownBrokers.put(broker.nodeId(), broker));
    }

    // Reference kafka#metadata: Do not let two clusters use the same ZooKeeper servers, because their brokers then form
    // one Kafka cluster. Also, broker A may never have seen the other cluster's broker B running. While B is stopped, A
    // then assigns no replicas to B, and does not list B as fenced.
    /** {@return the brokers of the cluster that the newest image lacks, sorted by node id} */
    public List<BrokerRegistration> stoppedBrokers() {
        return knownBrokers.values().stream()
                .filter(broker -> !image.isAlive(broker.nodeId()) && !isUnregistered(broker.nodeId()))
                .toList();
    }

    /** {@return whether an administrator has removed this broker from the cluster} */
    boolean isUnregistered(int nodeId) {
        return snapshot.isUnregistered(nodeId);
    }

    /** {@return the zxid up to which the image shows all transactions; 0 before the first read} */
    public long imageZxid() {
        return imageZxid;
    }

    /** {@return whether everything has been read since the last connect} */
    public boolean isLoaded() {
        return isLoaded;
    }

    /**
     * Runs the task on the event loop as soon as the image shows every change whose event has arrived. An event arrives before the answer
     * to any request that shows the change. So if the callback of a write calls this method, the task finds the write and all earlier
     * transactions in the image.
     */
    public void whenCaughtUp(Runnable task) {
        if (isLoaded && !isRoundUnderWay && changed.isEmpty()) {
            host.execute(task);
        } else {
            barriers.add(new Barrier(changed.isEmpty() ? round : round + 1, task));
        }
    }

    @Override
    public void connected(boolean isNewSession) {
        tree.watch(ZnodePaths.BROKERS);
        tree.watch(ZnodePaths.CONTROLLER);
        tree.watch(ZnodePaths.CONFIG);
        tree.watch(ZnodePaths.ADMIN);
        tree.watch(ZnodePaths.CLUSTER_ID);
        tree.sync();
        load();
    }

    @Override
    public void disconnected() {
        isLoaded = false;
        abandonRound();
    }

    @Override
    public void changed(String path, boolean isDeleted) {
        if (!ZnodeSnapshot.isRelevant(path)) {
            return;
        }
        changed.put(path, isDeleted);
        if (isDeleted && isLoaded) {
            // At once, because a read that is under way may return newer data. An image must not show this data
            // together with the deleted znode.
            snapshot.put(path, null);
        }
        if (path.equals(ZnodePaths.CONTROLLER) && !isDeleted) {
            changed.put(ZnodePaths.CONTROLLER_EPOCH, false);
        }
        scheduleRound();
    }

    private void load() {
        abandonRound();
        ZnodeSnapshot loading = new ZnodeSnapshot();
        beginRound();
        whenRead = () -> {
            snapshot = loading;
            isLoaded = true;
        };
        read(
                loading,
                ZnodePaths.CLUSTER_ID,
                () -> roundZxid = tree.zxid()); // this answer comes after the sync, and the other reads come later
        read(loading, ZnodePaths.CONTROLLER, () -> {});
        read(loading, ZnodePaths.CONTROLLER_EPOCH, () -> {});
        read(
                loading,
                ZnodePaths.DELETE_TOPICS,
                () -> {}); // before the topics, so that no image has a topic and its deletion
        readChildren(ZnodePaths.BROKERS, path -> read(loading, path, () -> {}));
        readChildren(ZnodePaths.BROKER_IDS, path -> read(loading, path, () -> {}));
        readChildren(ZnodePaths.TOPICS, path -> read(loading, path, () -> readStates(loading, path)));
        readChildren(ZnodePaths.CONFIG_TOPICS, path -> read(loading, path, () -> {}));
        readChildren(ZnodePaths.CONFIG_BROKERS, path -> read(loading, path, () -> {}));
        readChildren(ZnodePaths.CONFIG_GROUPS, path -> read(loading, path, () -> {}));
        readChildren(ZnodePaths.CONFIG_CLIENT_METRICS, path -> read(loading, path, () -> {}));
        readChildren(ZnodePaths.DELETE_TOPICS, path -> read(loading, path, () -> {}));
    }

    private void readStates(ZnodeSnapshot into, String topicPath) {
        String topic = topicPath.substring(ZnodePaths.TOPICS.length() + 1);
        int count = into.partitionCount(topic);
        for (int partition = 0; partition < count; partition++) {
            read(into, ZnodePaths.state(new TopicPartition(topic, partition)), () -> {});
        }
    }

    /** Waits for other events that have arrived with the first one, so that all are read together. */
    private void scheduleRound() {
        if (isLoaded && !isRoundUnderWay && !isRoundScheduled) {
            isRoundScheduled = true;
            host.execute(() -> {
                isRoundScheduled = false;
                if (isLoaded && !isRoundUnderWay && !changed.isEmpty()) {
                    readChanged();
                }
            });
        }
    }

    private void readChanged() {
        Map<String, Boolean> paths = new LinkedHashMap<>(changed);
        changed.clear();
        beginRound();
        whenRead = () -> {};
        pendingReads++;
        paths.forEach((path, isDeleted) -> {
            if (isDeleted) {
                snapshot.put(path, null); // the event came during the first load
            } else {
                read(snapshot, path, () -> {});
            }
        });
        readEnded();
    }

    private void read(ZnodeSnapshot into, String path, Runnable then) {
        tree.get(path, counted(read -> {
            try {
                into.put(path, read.isOk() ? read.value() : null);
                if (malformed.remove(path) && into == snapshot && path.startsWith(ZnodePaths.TOPICS + "/")) {
                    readStates(into, path); // they could not be read while the partitions were unknown
                }
            } catch (ZnodeFormatException e) {
                host.journal().record("znode-malformed", "path=" + path + " " + e.getMessage());
                malformed.add(path);
                if (into != snapshot) {
                    into.keep(path, snapshot);
                }
            }
            then.run();
        }));
    }

    private void readChildren(String parent, Consumer<String> each) {
        tree.children(parent, counted(read -> {
            if (read.isOk()) {
                read.value().stream()
                        .map(name -> parent + "/" + name)
                        .filter(ZnodeSnapshot::isRelevant)
                        .forEach(each);
            }
        }));
    }

    /** Counts a read of this round until its answer arrives. */
    private <T> Consumer<ZnodeStore.Read<T>> counted(Consumer<ZnodeStore.Read<T>> answered) {
        int sentIn = round;
        pendingReads++;
        return read -> {
            if (sentIn != round || !isRoundUnderWay) {
                return; // the connection was lost, which has ended this round
            }
            if (read.outcome() == ZnodeOutcome.UNKNOWN || read.outcome() == ZnodeOutcome.REFUSED) {
                // The connection is lost. Everything is read again after the next connect.
                isLoaded = false;
                abandonRound();
                return;
            }
            answered.accept(read);
            readEnded();
        };
    }

    private void readEnded() {
        pendingReads--;
        if (pendingReads > 0) {
            return;
        }
        isRoundUnderWay = false;
        whenRead.run();
        imageZxid = roundZxid;
        publish();
        runBarriers();
        if (!changed.isEmpty()) {
            scheduleRound();
        }
    }

    private void beginRound() {
        round++;
        roundZxid = tree.zxid();
        isRoundUnderWay = true;
        pendingReads = 0;
    }

    private void abandonRound() {
        isRoundUnderWay = false;
        changed.clear();
    }

    private void publish() {
        MetadataImage before = image;
        MetadataImage after = snapshot.toImage(before);
        if (after.equals(before)) {
            return;
        }
        image = after;
        remember(after.brokers().values());
        listeners.forEach(listener -> listener.imageChanged(before, after));
    }

    private void runBarriers() {
        List<Runnable> due = new ArrayList<>();
        for (Iterator<Barrier> waiting = barriers.iterator(); waiting.hasNext(); ) {
            Barrier barrier = waiting.next();
            if (barrier.round() <= round) {
                due.add(barrier.task());
                waiting.remove();
            }
        }
        due.forEach(Runnable::run);
    }

    /** A task that waits for the end of a round. */
    private record Barrier(int round, Runnable task) {}
}
