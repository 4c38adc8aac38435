package io.embeddedcluster.rocketmq.internal.replication;

import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.host.Stream;
import io.embeddedcluster.rocketmq.internal.broker.Broker;
import io.embeddedcluster.rocketmq.internal.broker.Copied;
import io.embeddedcluster.rocketmq.internal.peer.Frame;
import io.embeddedcluster.rocketmq.internal.peer.PeerLink;
import java.nio.ByteBuffer;
import java.time.Duration;

/**
 * The connection of a master to one slave. It sends the log as it grows, and the metadata only from time to time.
 *
 * @spec https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/docs/en/controller/design.md Design of the controller mode: Replication process, Shrink
 */
final class Feed implements PeerLink.Listener {

    // Reference rocketmq#shorter-timers: how often a slave copies topics, groups and offsets. As an exception, no
    // setting changes this timer | about every 12 s | every second
    /** A slave of RocketMQ copies topics, groups and consumer offsets about every 12 s, and no setting changes that. */
    private static final Duration METADATA_INTERVAL = Duration.ofSeconds(1);

    private static final int BATCH_BYTES = 256 << 10;
    private static final int WINDOW_BYTES = 8 << 20;

    private final Broker broker;
    private final ReplicaLog log;
    private final Master master;
    private final NodeName slave;
    private final PeerLink link;
    private long sentOffset = -1;
    private long ackedOffset = -1;
    private long goalOffset;
    private long goalNanos;
    private long caughtUpNanos;

    Feed(Broker broker, ReplicaLog log, Master master, Stream stream) {
        this.broker = broker;
        this.log = log;
        this.master = master;
        this.slave = new NodeName(stream.peer());
        this.link = new PeerLink(broker.host(), stream, this);
        setGoal();
        this.caughtUpNanos = goalNanos;
    }

    NodeName slave() {
        return slave;
    }

    PeerLink link() {
        return link;
    }

    /** {@return the end of the slave's log; -1 until the slave has compared its log with this one} */
    long ackedOffset() {
        return ackedOffset;
    }

    /** {@return whether the slave lacks messages that are older than {@code haMaxTimeSlaveNotCatchup}, or has been silent so long} */
    boolean isSlow() {
        return broker.host().clock().nanos() - caughtUpNanos
                > broker.config().duration("haMaxTimeSlaveNotCatchup").toNanos();
    }

    @Override
    public void onFrame(Frame frame) {
        if (frame.kind() == Frame.Kind.ACK) {
            onAck(frame.number());
        } else if (frame.number() == master.epoch()) {
            link.send(new Frame(Frame.Kind.EPOCHS, log.endOffset(), log.epochs().encode()));
        } else {
            link.end("another epoch");
        }
    }

    private void onAck(long offset) {
        if (sentOffset < 0) {
            if (offset != log.endOffset() && broker.store().find(offset) == null) {
                link.end("diverged");
                return;
            }
            sentOffset = offset;
            sendHeartbeat();
            broker.host().timers().scheduleLoosely(METADATA_INTERVAL, this::sendMetadata);
        }
        ackedOffset = offset;
        sendRecords();
        if (offset >= goalOffset) {
            caughtUpNanos = offset == log.endOffset() ? broker.host().clock().nanos() : goalNanos;
            setGoal();
        }
        master.onAck(this);
    }

    private void setGoal() {
        goalOffset = log.endOffset();
        goalNanos = broker.host().clock().nanos();
    }

    void sendRecords() {
        while (sentOffset >= 0 && sentOffset < log.endOffset() && sentOffset - ackedOffset < WINDOW_BYTES) {
            ByteBuffer records = broker.store().read(sentOffset, BATCH_BYTES);
            sentOffset += records.remaining();
            link.send(new Frame(Frame.Kind.RECORDS, log.confirmOffset(), records));
        }
    }

    private void sendHeartbeat() {
        if (link.isOpen()) {
            link.send(Frame.of(Frame.Kind.RECORDS, log.confirmOffset()));
            broker.host()
                    .timers()
                    .scheduleLoosely(broker.config().duration("haSendHeartbeatInterval"), this::sendHeartbeat);
        }
    }

    // Reference rocketmq#faults-by-name: After a failover, the new master can lack a topic that was created less than a
    // second before.
    private void sendMetadata() {
        if (link.isOpen()) {
            int index = 0;
            for (Copied part : broker.copied().values()) {
                link.send(new Frame(Frame.Kind.METADATA, index++, part.snapshot()));
            }
            broker.host().timers().scheduleLoosely(METADATA_INTERVAL, this::sendMetadata);
        }
    }

    @Override
    public void onEnded(String reason) {
        master.onEnded(this, reason);
    }
}
