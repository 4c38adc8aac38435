package io.embeddedcluster.jms.internal.pair;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.embeddedcluster.internal.engine.live.NodeProgram;
import io.embeddedcluster.internal.host.DiskFile;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.NodeName;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Lends the lock of a pair to one broker at a time, and keeps the sequence that says which broker has the newest data. It stands for the
 * ZooKeeper ensemble of a pair in production. Holder and sequence survive a restart.
 *
 * <p>Threading: the event loop of the node.
 *
 * @spec https://github.com/apache/activemq-artemis/blob/main/docs/user-manual/network-isolation.adoc Network Isolation: Pluggable Lock Manager
 */
public final class LockNode implements NodeProgram {

    /** The name of the node. */
    public static final NodeName NAME = new NodeName("jms-lock");

    // Reference jms#differences-from-production: the lock that the active broker of an Artemis pair holds | a ZooKeeper
    // ensemble or a file | a small lock service of the testkit (the node `jms-lock`), with a lease of 2 s
    /** How long a broker keeps the lock after a wish. */
    static final Duration LEASE = Duration.ofSeconds(2);

    private static final String FREE = "";

    private final Host host;
    private final DiskFile file;
    private final long startNanos;
    private final Map<NodeName, Long> lastStampNanos = new TreeMap<>();
    private String holder = FREE;
    private long sequence;
    private long renewedNanos;

    /** Makes the node. */
    public LockNode(Host host) {
        this.host = host;
        this.file = host.disk().open("lock");
        this.startNanos = host.clock().nanos();
        // The last run can have renewed the lease just before its end.
        this.renewedNanos = startNanos;
    }

    @Override
    public void start() {
        if (file.length() > 0) {
            ByteBuffer saved = file.read(0, (int) file.length());
            sequence = saved.getLong();
            holder = UTF_8.decode(saved).toString();
        }
        host.network().onMessage((broker, bytes) -> serve(broker, LockMessage.read(bytes)));
    }

    private void serve(NodeName broker, LockMessage wish) {
        if (wish.stampNanos() <= lastStampNanos.getOrDefault(broker, startNanos)) {
            return; // a newer wish has overtaken it
        }
        lastStampNanos.put(broker, wish.stampNanos());
        long nowNanos = host.clock().nanos();
        boolean mayHold =
                holder.equals(FREE) || holder.equals(broker.value()) || nowNanos - renewedNanos > LEASE.toNanos();
        if (mayHold && wish.holds()) {
            renewedNanos = nowNanos;
            save(broker.value(), wish.sequence().orElse(sequence));
        } else if (mayHold) {
            save(FREE, sequence);
        }
        LockMessage answer = new LockMessage(wish.stampNanos(), mayHold && wish.holds(), OptionalLong.of(sequence));
        file.sync(failure -> {
            if (failure == null) {
                host.network().send(broker, answer.bytes());
            }
        });
    }

    private void save(String newHolder, long newSequence) {
        if (newHolder.equals(holder) && newSequence == sequence) {
            return;
        }
        byte[] name = newHolder.getBytes(UTF_8);
        file.replace(ByteBuffer.allocate(Long.BYTES + name.length)
                .putLong(newSequence)
                .put(name)
                .flip());
        if (!newHolder.equals(holder)) {
            boolean isFreed = newHolder.equals(FREE);
            host.journal().record(isFreed ? "lock-freed" : "lock-granted", "node=" + (isFreed ? holder : newHolder));
        }
        holder = newHolder;
        sequence = newSequence;
    }

    @Override
    public void shutdown(Runnable done) {
        done.run();
    }
}
