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

/** Cuts the bytes of connections into small pieces, with a delay after each. */
final class SlicerRule extends ToxicRule<Toxic.Slicer> {

    private final Map<Object, RateLimiter> limiters = new WeakHashMap<>();

    SlicerRule(Toxic.Slicer toxic, RuleContext context) {
        super(Toxic.Slicer.class, toxic, context);
    }

    @Override
    void changed() {
        limiters.clear();
    }

    @Override
    List<DelayedPacket> pass(Packet packet) {
        if (packet.isMessage()) {
            return List.of(new DelayedPacket(packet));
        }
        long now = nanos();
        RateLimiter limiter = limiters.computeIfAbsent(packet.connection(), any -> new RateLimiter());
        ByteBuffer bytes = packet.bytes();
        List<DelayedPacket> slices = new ArrayList<>();
        while (bytes.hasRemaining()) {
            int size = Math.min(draw(), bytes.remaining());
            slices.add(new DelayedPacket(cutOff(packet, bytes, size), limiter.reserve(now, 0)));
            limiter.reserve(now, toxic().delay().toNanos());
        }
        if (slices.isEmpty()) {
            return List.of(new DelayedPacket(packet, limiter.reserve(now, 0)));
        }
        fired();
        return Collections.unmodifiableList(slices);
    }

    private int draw() {
        int variation = toxic().variationBytes();
        return toxic().averageBytes() + (variation == 0 ? 0 : random().nextInt(-variation, variation + 1));
    }
}
