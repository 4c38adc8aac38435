package io.embeddedcluster.internal.host.toxic;

import io.embeddedcluster.fault.Toxic;
import io.embeddedcluster.internal.host.DelayedPacket;
import io.embeddedcluster.internal.host.Packet;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;

/** Limits the number of bytes per second of each connection, and of all messages together. Large amounts of data arrive in pieces. */
final class BandwidthRule extends ToxicRule<Toxic.Bandwidth> {

    private static final long NANOS_PER_SECOND = 1_000_000_000L;
    private static final int PIECES_PER_SECOND = 10;

    /** Smaller pieces would cost time and have no visible effect. */
    private static final int LEAST_PIECE_BYTES = 100;

    private final Map<Object, RateLimiter> limiters = new WeakHashMap<>();

    BandwidthRule(Toxic.Bandwidth toxic, RuleContext context) {
        super(Toxic.Bandwidth.class, toxic, context);
    }

    /** With a bandwidth of 0, bytes wait, as in Toxiproxy. The end of a connection waits only if bytes wait before it. */
    @Override
    boolean holds(Packet packet) {
        return toxic().bytesPerSecond() == 0 && packet.bytes().hasRemaining();
    }

    @Override
    void changed() {
        limiters.clear();
    }

    @Override
    List<DelayedPacket> pass(Packet packet) {
        long now = nanos();
        RateLimiter limiter =
                limiters.computeIfAbsent(packet.isMessage() ? this : packet.connection(), any -> new RateLimiter());
        ByteBuffer bytes = packet.bytes();
        if (!bytes.hasRemaining() || toxic().bytesPerSecond() == 0) { // 0: holds() did not select this message
            return List.of(new DelayedPacket(packet, limiter.reserve(now, 0)));
        }
        fired();
        int most = packet.isMessage() ? bytes.remaining() : pieceBytes();
        if (bytes.remaining() <= most) {
            return List.of(new DelayedPacket(packet, limiter.reserve(now, nanosFor(bytes.remaining()))));
        }
        List<DelayedPacket> pieces = new ArrayList<>();
        while (bytes.hasRemaining()) {
            int size = Math.min(most, bytes.remaining());
            pieces.add(new DelayedPacket(cutOff(packet, bytes, size), limiter.reserve(now, nanosFor(size))));
        }
        return Collections.unmodifiableList(pieces);
    }

    private int pieceBytes() {
        return (int)
                Math.min(Integer.MAX_VALUE, Math.max(LEAST_PIECE_BYTES, toxic().bytesPerSecond() / PIECES_PER_SECOND));
    }

    private long nanosFor(long bytes) {
        return (long) ((double) bytes * NANOS_PER_SECOND / toxic().bytesPerSecond());
    }
}
