package io.embeddedcluster.internal.kafka.znode;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.Timers;
import io.embeddedcluster.internal.kafka.metadata.BrokerRegistration;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Registers a broker with the ephemeral znode {@code /brokers/ids/N}, again after each new session.
 *
 * <p>On the first connection to an empty ensemble it creates the znodes that Kafka expects, all in one write. The registration may still
 * exist from an earlier session. If this run of the broker made it, it is deleted, as in Kafka. Otherwise the broker waits until that
 * session expires, because the registration could also belong to another broker with the same node id.
 *
 * <p>An orderly stop begins with {@link #beginControlledShutdown}, which marks the registration. The controller sees the mark, moves the
 * leaderships to other brokers, and removes this broker from each ISR that has another member. The broker sees in its own image that this
 * is done. When it closes its session, registration and mark disappear. This needs neither a request between brokers nor an additional
 * znode.
 *
 * <p>Threading: the broker's event loop.
 */
public final class BrokerRegistrar implements ZnodeStore.Listener, MetadataListener {

    private static final Duration RETRY_PAUSE = Duration.ofMillis(20);

    private final Host host;
    private final ZnodeStore tree;
    private final String proposedClusterId;
    private final Set<Long> ownSessions = new LinkedHashSet<>();
    private final List<Runnable> whenRegistered = new ArrayList<>();

    private BrokerRegistration registration;
    private boolean isRegistered;
    private Timers.@Nullable Timer retry;
    private Timers.@Nullable Timer shutdownLimit;
    private @Nullable Runnable whenHandedOver;

    /**
     * Registers the broker as soon as the store is connected.
     *
     * @param proposedClusterId the cluster id that the first broker writes
     */
    public BrokerRegistrar(
            Host host,
            ZnodeStore tree,
            MetadataWatcher watcher,
            BrokerRegistration registration,
            String proposedClusterId) {
        this.host = host;
        this.tree = tree;
        this.registration = registration;
        this.proposedClusterId = proposedClusterId;
        tree.listen(this);
        watcher.listen(this);
    }

    /** Runs the task after each registration. */
    public void whenRegistered(Runnable task) {
        whenRegistered.add(task);
    }

    /** {@return whether this broker is registered with its present session} */
    public boolean isRegistered() {
        return isRegistered;
    }

    // Reference kafka#times-without-a-config: a broker shuts down, and no other broker can take over its partitions |
    // the broker asks the controller for a handover three times, every 5 s | the broker asks once, and waits at most 5
    // s
    /**
     * Asks the controller to move all leaderships to other brokers, and to remove this broker from each ISR that has another member.
     *
     * @param limit how long to wait for this, in cluster time
     * @param whenDone runs once, when this is done or the limit has passed; then the session can be closed
     */
    public void beginControlledShutdown(Duration limit, Runnable whenDone) {
        if (whenHandedOver != null) {
            throw new IllegalStateException("broker " + registration.nodeId() + " is shutting down already");
        }
        whenHandedOver = whenDone;
        registration = registration.shuttingDown();
        shutdownLimit = host.timers().schedule(limit, this::leave);
        if (isRegistered) {
            mark();
        }
    }

    @Override
    public void connected(boolean isNewSession) {
        ownSessions.add(tree.sessionId());
        if (isNewSession) {
            isRegistered = false;
        }
        if (isRegistered) {
            mark();
            return;
        }
        createMissingZnodes();
        register();
    }

    @Override
    public void expired() {
        isRegistered = false;
        cancelRetry();
    }

    @Override
    public void imageChanged(MetadataImage before, MetadataImage after) {
        if (whenHandedOver != null && hasHandedOver(after)) {
            leave();
        }
    }

    private boolean hasHandedOver(MetadataImage image) {
        int nodeId = registration.nodeId();
        return image.broker(nodeId).map(BrokerRegistration::isShuttingDown).orElse(false)
                && image.topics().values().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .noneMatch(partition -> partition.isr().contains(nodeId)
                                && Stream.concat(partition.isr().stream(), partition.elr().stream())
                                        .anyMatch(image::isEligibleForIsr));
    }

    private void leave() {
        Runnable task = whenHandedOver;
        if (task == null) {
            return;
        }
        whenHandedOver = null;
        if (shutdownLimit != null) {
            shutdownLimit.cancel();
        }
        task.run();
    }

    /** Creates all znodes in one write. If some of them exist already, creates only the others. */
    private void createMissingZnodes() {
        List<ZnodeChange> all = new ArrayList<>();
        ZnodePaths.PERSISTENT.forEach(path -> all.add(ZnodeChange.create(path, "")));
        all.add(ZnodeChange.create(ZnodePaths.CLUSTER_ID, ZnodeJson.clusterId(proposedClusterId)));
        all.add(ZnodeChange.create(ZnodePaths.FEATURE, ZnodeJson.feature()));
        tree.write(all, written -> {
            if (written.outcome() == ZnodeOutcome.NODE_EXISTS) {
                all.forEach(change -> tree.get(change.path(), read -> {
                    if (read.outcome() == ZnodeOutcome.NO_NODE) {
                        tree.write(List.of(change), _ -> {});
                    }
                }));
            }
        });
    }

    private void register() {
        String path = ZnodePaths.broker(registration.nodeId());
        tree.write(List.of(ZnodeChange.createEphemeral(path, json())), written -> {
            switch (written.outcome()) {
                case OK -> registered(written.zxid());
                case NODE_EXISTS -> tree.get(path, this::found);
                case UNKNOWN -> {} // repeated when connected
                default -> registerLater();
            }
        });
    }

    private void found(ZnodeStore.Read<StoredZnode> read) {
        String path = ZnodePaths.broker(registration.nodeId());
        if (read.outcome() == ZnodeOutcome.NO_NODE) {
            register();
        } else if (read.isOk()) {
            long owner = read.value().ephemeralOwner();
            if (owner == tree.sessionId()) {
                registered(read.value().createdZxid());
            } else if (ownSessions.contains(owner)) {
                tree.write(List.of(ZnodeChange.delete(path, ZnodeChange.ANY_VERSION)), _ -> {});
                register();
            } else {
                recordConflict(ZnodeJson.broker(registration.nodeId(), read.value()));
                registerLater();
            }
        }
    }

    /**
     * Reports another broker with the same node id, once. An earlier run of the same broker has the same port, and its registration expires
     * soon.
     */
    private void recordConflict(BrokerRegistration present) {
        if (retry == null && present.port() != registration.port()) {
            host.journal()
                    .record(
                            "broker-id-taken",
                            "node=" + registration.nodeId() + " by=" + present.host() + ":" + present.port());
        }
    }

    private void registerLater() {
        cancelRetry();
        retry = host.timers().schedule(RETRY_PAUSE, () -> {
            if (!isRegistered && tree.isConnected()) {
                register();
            }
        });
    }

    private void registered(long brokerEpoch) {
        isRegistered = true;
        if (registration.intactSince() == BrokerRegistration.UNKNOWN) {
            // The disk is intact since this registration. A new session of the same run does not lose records.
            registration = registration.intactSince(brokerEpoch);
        }
        cancelRetry();
        host.journal()
                .record(
                        "broker-registered",
                        "node=" + registration.nodeId() + " session=0x" + Long.toHexString(tree.sessionId()));
        if (whenHandedOver != null) {
            mark();
        }
        whenRegistered.forEach(Runnable::run);
    }

    private void mark() {
        if (registration.isShuttingDown()) {
            tree.write(
                    List.of(ZnodeChange.put(ZnodePaths.broker(registration.nodeId()), json(), ZnodeChange.ANY_VERSION)),
                    _ -> {});
        }
    }

    private String json() {
        return ZnodeJson.broker(registration, host.clock().wallMillis());
    }

    private void cancelRetry() {
        if (retry != null) {
            retry.cancel();
            retry = null;
        }
    }
}
