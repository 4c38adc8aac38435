package io.embeddedcluster.rocketmq.internal.replication;

import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.rocketmq.internal.broker.Broker;
import io.embeddedcluster.rocketmq.internal.peer.Frame;
import io.embeddedcluster.rocketmq.internal.peer.PeerLink;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;

/**
 * A broker as the slave of the master of one epoch. On each connection, it cuts its log back to the part that the master has too, and
 * copies the rest. As in RocketMQ, it confirms records before it flushes them.
 *
 * @spec https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/docs/en/controller/design.md Design of the controller mode: Log replication
 */
final class Slave implements PeerLink.Listener {

    private static final Duration RECONNECT_DELAY = Duration.ofMillis(25);

    private final Broker broker;
    private final ReplicaLog log;
    private final NodeName master;
    private final int epoch;
    private PeerLink link;
    private boolean isCopying;
    private boolean isOver;

    Slave(Broker broker, ReplicaLog log, NodeName master, int epoch) {
        this.broker = broker;
        this.log = log;
        this.master = master;
        this.epoch = epoch;
        this.link = new PeerLink(broker.host(), master, this);
    }

    boolean isCopying() {
        return isCopying;
    }

    void checkMaster() {
        link.endIfSilentFor(broker.config().duration("haHousekeepingInterval"));
    }

    @Override
    public void onOpen() {
        link.send(Frame.of(Frame.Kind.FOLLOW, epoch));
    }

    @Override
    public void onFrame(Frame frame) {
        switch (frame.kind()) {
            case EPOCHS -> align(new Epochs(frame.body()), frame.number());
            case METADATA ->
                List.copyOf(broker.copied().values()).get((int) frame.number()).restore(frame.body());
            default -> append(frame.body(), frame.number());
        }
    }

    // Reference rocketmq#brokers-and-routes: without a controller, a master restarts with a shorter log than its slaves
    // | its slaves keep their longer logs | its slaves cut their logs back
    /** The cut must be durable before the new epochs are, or a power loss could bring back old records under a new epoch. */
    private void align(Epochs ofMaster, long masterEndOffset) {
        long commonEnd = Math.min(log.epochs().commonEnd(ofMaster), masterEndOffset);
        log.truncate(broker.setup().rules().keptBySlave(log.endOffset(), commonEnd));
        PeerLink asked = link;
        broker.store().flush(isDurable -> {
            if (isDurable && asked.isOpen()) {
                log.save(ofMaster);
                asked.send(Frame.of(Frame.Kind.ACK, log.endOffset()));
            } else {
                asked.end("not flushed");
            }
        });
    }

    private void append(ByteBuffer records, long confirmOffset) {
        if (records.hasRemaining() && !broker.store().appendCopied(records)) {
            link.end("not appended");
            return;
        }
        isCopying = true;
        log.confirm(confirmOffset);
        link.send(Frame.of(Frame.Kind.ACK, log.endOffset()));
    }

    @Override
    public void onEnded(String reason) {
        isCopying = false;
        broker.host().timers().schedule(RECONNECT_DELAY, () -> {
            if (!isOver) {
                link = new PeerLink(broker.host(), master, this);
            }
        });
    }

    void stop() {
        isOver = true;
        link.end("another master");
    }
}
