package io.embeddedcluster.rocketmq.internal.broker;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.observer.ClusterEvent;
import io.embeddedcluster.internal.observer.NodeObserver;
import io.embeddedcluster.rocketmq.internal.config.NodeSetup;
import io.embeddedcluster.rocketmq.internal.config.RocketMqConfig;
import io.embeddedcluster.rocketmq.internal.store.MessageStore;
import io.embeddedcluster.rocketmq.internal.store.QueueName;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongPredicate;

/** The parts of one run of a broker that its handlers and its replication share. */
public final class Broker {

    private final Host host;
    private final NodeSetup setup;
    private final NodeObserver observer;
    private final MessageStore store;
    private final Topics topics;
    private final Traffic traffic;
    private final SortedMap<String, Copied> copied = new TreeMap<>();
    private final List<Runnable> listeners = new ArrayList<>();
    private Replication replication = Replication.ALONE;

    /** Makes a broker without replicas that has not read its disk yet. */
    public Broker(Host host, NodeSetup setup) {
        this.host = host;
        this.setup = setup;
        this.observer = new NodeObserver(host, List.of(setup.observer()));
        this.store = new MessageStore(host, setup);
        this.topics = new Topics(new MetadataFile(host, setup, "topics"));
        this.traffic = new Traffic(host.clock());
        copied.put("topics", topics);
    }

    /** Reads the log and the topics of earlier runs. */
    public void recover() {
        store.recover();
        topics.recover(setup);
    }

    /** {@return the machine of this run} */
    public Host host() {
        return host;
    }

    /** {@return what all nodes of the cluster know} */
    public NodeSetup setup() {
        return setup;
    }

    /** {@return the settings} */
    public RocketMqConfig config() {
        return setup.config();
    }

    /** {@return the name of this broker's group, such as {@code broker-a}} */
    public String group() {
        return setup.layout().groupOf(host.name());
    }

    /** {@return the log and its queues} */
    public MessageStore store() {
        return store;
    }

    /** {@return the topics} */
    public Topics topics() {
        return topics;
    }

    /** {@return the counts of messages for tools} */
    public Traffic traffic() {
        return traffic;
    }

    /** {@return the state that a slave copies late, by name} Each part of the broker adds its own state before the start. */
    public SortedMap<String, Copied> copied() {
        return copied;
    }

    /** {@return a small file on this broker's disk} */
    public MetadataFile file(String name) {
        return new MetadataFile(host, setup, name);
    }

    /** {@return the role of this broker in its group} */
    public Replication replication() {
        return replication;
    }

    /** Makes this broker a replica of a group. Call this before the start. */
    public void replicateWith(Replication group) {
        replication = group;
    }

    /** Says that the role or the readable offset has changed. */
    public void replicationAdvanced() {
        listeners.forEach(Runnable::run);
    }

    /** Runs the listener after each change of the role or the readable offset. */
    public void onReplicationAdvanced(Runnable listener) {
        listeners.add(listener);
    }

    /** {@return the end of the queue for consumers} Messages that the replicas in sync still lack do not count. */
    public long maxOffset(QueueName queue) {
        return store.countBelow(queue, Math.max(store.startOffset(), replication.readableOffset()));
    }

    /** {@return the offset of the first message of a queue whose time passes the test, or the end of the queue} */
    public long firstOffset(QueueName queue, LongPredicate isLateEnough) {
        long low = store.minOffset(queue);
        long high = maxOffset(queue);
        while (low < high) {
            long middle = (low + high) / 2;
            if (isLateEnough.test(store.storeMillis(queue, middle))) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    /** Reports an event to the observer of the cluster. */
    public void tell(ClusterEvent event) {
        observer.tell(event);
    }
}
