package io.embeddedcluster.jms.internal.pair;

import io.embeddedcluster.internal.engine.live.JoinedStreams;
import io.embeddedcluster.internal.host.Host;
import java.time.Duration;

/**
 * Resets a connection on which the partner has fallen silent. The library would measure this silence in real time, but the lease of the lock runs in
 * cluster time. After a stall of the JVM, a broker would then give its backup up while it still has the lock.
 *
 * <p>Threading: the event loop of the node.
 */
public final class SilentPartner {
    // Reference jms#differences-from-production: the time until an Artemis broker notices that its partner is silent |
    // 60 s | 4 s
    /** Twice the lease of the lock. An isolated broker must lose the lock first, because it confirms new sends alone once it gives its backup up. */
    private static final Duration LIMIT = LockNode.LEASE.multipliedBy(2);

    private static final Duration LOOK_INTERVAL = Duration.ofMillis(250);

    private final Host host;
    private final JoinedStreams fromPartner;
    private long heardBytes;
    private long heardNanos;

    private SilentPartner(Host host, JoinedStreams fromPartner) {
        this.host = host;
        this.fromPartner = fromPartner;
        heardNanos = host.clock().nanos();
    }

    /** Watches the end at which the bytes of the partner arrive, until the connection ends. */
    public static void watch(Host host, JoinedStreams fromPartner) {
        new SilentPartner(host, fromPartner).look();
    }

    // Reference jms#pairs: the network between the Artemis brokers is cut | After four seconds or more, the active
    // broker confirms messages without its backup. If the active broker then dies, clients cannot connect until it is
    // back
    // Reference jms#pairs: the active Artemis broker has just begun to confirm messages without its backup, and then
    // dies or loses its lock | The testkit's lock service, which chooses the active broker, does not know yet that the
    // backup lacks these messages. So the backup can take over, and the messages can be lost. `JmsCluster.check()` then
    // fails and names them
    private void look() {
        long nowNanos = host.clock().nanos();
        if (fromPartner.receivedBytes() != heardBytes) {
            heardBytes = fromPartner.receivedBytes();
            heardNanos = nowNanos;
        }
        if (nowNanos - heardNanos > LIMIT.toNanos()) {
            fromPartner.reset();
        } else if (fromPartner.isOpen() || fromPartner.other().isOpen()) {
            host.timers().scheduleLoosely(LOOK_INTERVAL, this::look);
        }
    }
}
