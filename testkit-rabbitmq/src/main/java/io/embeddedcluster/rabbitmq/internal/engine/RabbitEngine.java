package io.embeddedcluster.rabbitmq.internal.engine;

import io.embeddedcluster.internal.catalog.MessageCounts;
import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.engine.InjectedFault;
import io.embeddedcluster.internal.engine.NodeControl;
import io.embeddedcluster.internal.engine.ReplicaState;
import io.embeddedcluster.internal.engine.live.DiskPolicy;
import io.embeddedcluster.internal.engine.live.LiveEngine;
import io.embeddedcluster.internal.engine.live.LiveNodes;
import io.embeddedcluster.internal.engine.live.NodeProgram;
import io.embeddedcluster.internal.engine.live.NodeSlot;
import io.embeddedcluster.internal.engine.live.SlotControl;
import io.embeddedcluster.internal.host.DiskSpace;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.live.TlsPolicy;
import io.embeddedcluster.internal.host.live.certificate.TrustStoreFile;
import io.embeddedcluster.rabbitmq.internal.cluster.Alarm;
import io.embeddedcluster.rabbitmq.internal.cluster.Ids;
import io.embeddedcluster.rabbitmq.internal.cluster.RabbitConfig;
import io.embeddedcluster.rabbitmq.internal.message.Promise;
import io.embeddedcluster.rabbitmq.internal.topology.Resource;
import io.embeddedcluster.world.TrustedCertificate;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/** Runs a RabbitMQ cluster: our own nodes, or real nodes. Threading: any thread but an event loop. */
public abstract class RabbitEngine extends LiveEngine {

    private final LiveNodes live;
    private final ClusterPlan plan;
    private final DiskPolicy disks = new DiskPolicy(DiskSpace.sharingInHeap(), true);
    private final Optional<TrustStoreFile> trustStore;
    private final List<NodeControl> nodes = new CopyOnWriteArrayList<>();

    /** Makes an engine without nodes. */
    protected RabbitEngine(LiveNodes live, ClusterPlan plan) {
        super(live);
        this.live = live;
        this.plan = plan;
        this.trustStore = plan.hasTls() ? Optional.of(TrustStoreFile.write(live.authority())) : Optional.empty();
    }

    /** Adds the next node, with its port and its certificate. The node is down until its slot starts it. */
    protected final <P extends NodeProgram> NodeSlot<P> addNode(Function<Host, P> program) {
        int number = nodes.size() + 1;
        NodeSlot<P> slot = live.add(Ids.name(number), number == 1 ? plan.firstPort() : 0, disks, program);
        if (plan.hasTls()) {
            slot.useTls(0, TlsPolicy.REQUIRED);
        }
        nodes.add(control(number, slot));
        return slot;
    }

    /** {@return the object through which a test starts and ends a node} */
    protected NodeControl control(int number, NodeSlot<?> slot) {
        return new SlotControl(number, slot);
    }

    @Override
    public final List<NodeControl> nodes() {
        return List.copyOf(nodes);
    }

    /** {@return the cluster that the test has asked for} */
    public final ClusterPlan plan() {
        return plan;
    }

    /** {@return the settings of the nodes} */
    public final RabbitConfig config() {
        return plan.config();
    }

    /** {@return the certificate that clients must trust; empty if the nodes do not use TLS} */
    public final Optional<TrustedCertificate> trustedCertificate() {
        return trustStore.map(TrustStoreFile::certificate);
    }

    /**
     * Returns the state of a queue, and waits for an election if necessary.
     *
     * @throws IllegalArgumentException if no running node knows the queue
     * @throws EngineException if the queue has no leader after some seconds
     */
    public abstract QueueFacts queue(Resource name);

    /**
     * Returns the members of a quorum queue.
     *
     * @throws IllegalArgumentException if no running node knows such a queue
     */
    public abstract ReplicaState replicaState(Resource name);

    /** Returns the bodies in a queue as text, the unacknowledged messages first. It throws as {@link #queue} does. */
    public abstract List<String> messages(Resource name);

    /** {@return the address of the management API of the node with this number, which listens from now on} */
    public abstract InetSocketAddress management(int number);

    /** Raises an alarm at the node with this number. */
    public abstract InjectedFault raise(int number, Alarm alarm);

    /** Lets all nodes break a promise. */
    public InjectedFault plant(Promise promise) {
        throw new UnsupportedOperationException("a planted bug is not supported by engine " + name());
    }

    /** {@return as {@link io.embeddedcluster.internal.catalog.SystemAdapter#messageCounts}} */
    public Map<Place, MessageCounts> messageCounts() {
        return Map.of();
    }

    /** {@return the reader of our own nodes; a real node answers none of its questions} */
    public QueueReader reader() {
        return new QueueReader(List.of());
    }

    @Override
    protected void closeNodes() {
        try {
            super.closeNodes();
        } finally {
            trustStore.ifPresent(TrustStoreFile::close);
        }
    }
}
