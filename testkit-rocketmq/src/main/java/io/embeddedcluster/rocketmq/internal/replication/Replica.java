package io.embeddedcluster.rocketmq.internal.replication;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.host.Stream;
import io.embeddedcluster.internal.host.StreamHandler;
import io.embeddedcluster.rocketmq.internal.broker.Broker;
import io.embeddedcluster.rocketmq.internal.broker.Replication;
import io.embeddedcluster.rocketmq.internal.controller.GroupState;
import io.embeddedcluster.rocketmq.internal.controller.Heartbeat;
import io.embeddedcluster.rocketmq.internal.event.FailoverEvent;
import io.embeddedcluster.rocketmq.internal.peer.Frame;
import io.embeddedcluster.rocketmq.internal.peer.PeerLink;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A broker in a group with slaves. With a controller, it sends heartbeats to all controllers, and takes the role that their leader gives it. It has no
 * role after a start, and keeps its role while the group has no master or no controller answers. Without a controller, the first
 * broker of the group is always the master.
 *
 * <p>Threading: the event loop of the node. Determinism: depends only on the host.
 *
 * @spec https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/docs/en/controller/design.md Design of the controller mode: Basic concepts and processes
 */
public final class Replica implements Replication {

    /** A fixed master skips up to so many epochs, so that it does not repeat an epoch that its disk has lost. */
    private static final int EPOCH_SPREAD = 99_991;

    private final Broker broker;
    private final Host host;
    private final ReplicaLog log;
    private final long run;
    private final boolean hasFixedRole;
    private final SortedMap<NodeName, PeerLink> controllers = new TreeMap<>();
    private int epoch;
    private @Nullable Master master;
    private @Nullable Slave slave;

    /** Reads the epochs of a broker that has read its log. */
    public Replica(Broker broker) {
        this.broker = broker;
        this.host = broker.host();
        this.log = new ReplicaLog(broker);
        this.hasFixedRole = broker.setup().layout().hasFixedRoles();
        this.run = host.clock().nanos();
    }

    /** Takes its fixed role, or asks the controllers for a role. */
    public void start() {
        broker.store().onAppend(() -> {
            if (master != null) {
                master.onAppend();
            }
        });
        if (hasFixedRole) {
            takeFixedRole();
        } else {
            tick();
        }
    }

    // Reference rocketmq#effects-of-the-settings: `enableControllerMode=false` | There is no failover: the first broker
    // of a group is always the master, and the group accepts no sends while this broker is down. To make the master
    // wait for a slave before it confirms a send, you must set `brokerRole=SYNC_MASTER` and `inSyncReplicas=2`
    private void takeFixedRole() {
        NodeName first = broker.setup().layout().brokersOf(broker.group()).get(0);
        if (first.equals(host.name())) {
            // Each run is an epoch of the log. So a slave notices which records its master has lost.
            int ofRun = knownEpoch() + 1 + Math.floorMod(run, EPOCH_SPREAD);
            log.save(log.epochs().with(ofRun, log.endOffset()));
            host.journal().record("became-master", "group=" + broker.group() + " endOffset=" + log.endOffset());
            master = new Master(broker, log);
            master.start();
        } else {
            host.journal().record("became-slave", "group=" + broker.group() + " master=" + first);
            slave = new Slave(broker, log, first, epoch);
            watchMaster(slave);
        }
    }

    private void watchMaster(Slave role) {
        role.checkMaster();
        host.timers().scheduleLoosely(broker.config().duration("haSendHeartbeatInterval"), () -> watchMaster(role));
    }

    private void tick() {
        for (NodeName name : broker.setup().layout().nameServers()) {
            PeerLink link = controllers.computeIfAbsent(name, this::connect);
            link.endIfSilentFor(broker.config().duration("controllerHeartBeatTimeoutMills"));
            if (!link.isOpen()) {
                controllers.put(name, connect(name));
            }
        }
        sendHeartbeat();
        if (slave != null) {
            slave.checkMaster();
        }
        host.timers().scheduleLoosely(broker.config().duration("brokerHeartbeatInterval"), this::tick);
    }

    private PeerLink connect(NodeName controller) {
        return new PeerLink(host, controller, new PeerLink.Listener() {
            @Override
            public void onOpen() {
                sendHeartbeat();
            }

            @Override
            public void onFrame(Frame frame) {
                if (frame.body().hasRemaining()) {
                    onState(GroupState.decode(frame.text()));
                }
            }
        });
    }

    private void sendHeartbeat() {
        SyncSet set = master == null ? new SyncSet() : master.syncSet();
        Heartbeat heartbeat = new Heartbeat(
                run, knownEpoch(), log.epochs().at(log.endOffset()), log.endOffset(), set.version(), set.request());
        Frame frame = Frame.of(Frame.Kind.HEARTBEAT, 0, heartbeat.encode());
        controllers.values().stream().filter(PeerLink::isConnected).forEach(link -> link.send(frame));
    }

    private int knownEpoch() {
        return Math.max(epoch, log.epochs().at(Long.MAX_VALUE));
    }

    private void onState(GroupState state) {
        NodeName elected = state.master();
        if (elected == null || state.epoch() < knownEpoch()) {
            return;
        }
        boolean isElected = elected.equals(host.name());
        if (state.epoch() == epoch) {
            if (master != null && isElected) {
                master.onState(state);
            }
        } else if (!isElected) {
            leaveRole(state);
            slave = new Slave(broker, log, elected, epoch);
            host.journal().record("became-slave", "group=" + broker.group() + " epoch=" + epoch + " master=" + elected);
            broker.replicationAdvanced();
        } else if (state.masterRun() == run) {
            lead(state);
        }
    }

    private void lead(GroupState state) {
        if (slave != null) {
            log.truncate(broker.setup().rules().keptByNewMaster(log.endOffset(), log.confirmOffset()));
        }
        leaveRole(state);
        log.save(log.epochs().with(epoch, log.endOffset()));
        host.journal()
                .record(
                        "became-master",
                        "group=" + broker.group() + " epoch=" + epoch + " endOffset=" + log.endOffset());
        broker.tell(new FailoverEvent.BecameMaster(broker.group(), epoch, log.endOffset(), state.isUnclean()));
        master = new Master(broker, log, state, this::sendHeartbeat);
        master.start();
        broker.replicationAdvanced();
        sendHeartbeat();
    }

    private void leaveRole(GroupState next) {
        if (master != null) {
            master.stop();
        }
        if (slave != null) {
            slave.stop();
        }
        master = null;
        slave = null;
        epoch = next.epoch();
    }

    /** {@return the handler of a stream that a slave has opened} */
    public StreamHandler accept(Stream stream) {
        return master != null ? master.accept(stream) : new PeerLink(host, stream, frame -> stream.reset());
    }

    /** {@return the brokers for which this master waits, with itself; empty on a slave} */
    public List<NodeName> syncSet() {
        return master == null ? List.of() : List.copyOf(master.syncSet().required());
    }

    /** {@return whether this broker is a slave that copies the log, or a master with all its slaves, in a sync set that a controller has confirmed} */
    public boolean isSettled() {
        if (hasFixedRole && master != null) {
            return master.copyCount(0) == broker.setup().layout().replicasPerGroup();
        }
        return master == null
                ? slave != null && slave.isCopying()
                : master.syncSet().request().isEmpty()
                        && syncSet().size() == broker.setup().layout().replicasPerGroup();
    }

    @Override
    public boolean isMaster() {
        return master != null;
    }

    @Override
    public boolean refusesWrites() {
        return syncSet().size() < broker.config().intValue("minInSyncReplicas");
    }

    @Override
    public void awaitAck(long endOffset, Consumer<Ack> done) {
        if (master == null) {
            done.accept(Ack.FLUSH_SLAVE_TIMEOUT);
        } else {
            master.awaitAck(endOffset, done);
        }
    }

    // Reference rocketmq#messages-and-transactions: when consumers can read a message | shortly after the broker has
    // stored it | as soon as the in-sync slaves have it
    @Override
    public long readableOffset() {
        return hasFixedRole ? log.endOffset() : log.confirmOffset();
    }

    /** {@return 0 for a master, a positive number for a slave, and -1 for a broker without a role} */
    @Override
    public long brokerId() {
        if (slave != null) {
            return broker.setup().layout().brokersOf(broker.group()).indexOf(host.name()) + (hasFixedRole ? 0L : 1L);
        }
        return master == null ? -1 : 0;
    }

    @Override
    public int epoch() {
        return epoch;
    }
}
