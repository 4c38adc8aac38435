package io.embeddedcluster.internal.host.toxic;

import io.embeddedcluster.fault.Toxic;
import io.embeddedcluster.internal.host.DelayedPacket;
import io.embeddedcluster.internal.host.LinkRule;
import io.embeddedcluster.internal.host.Packet;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/**
 * Applies one toxic to one link.
 *
 * @param <T> the type of the toxic
 */
abstract class ToxicRule<T extends Toxic> extends LinkRule {

    private final Class<T> kind;
    private final RuleContext context;
    private final Map<Object, Boolean> affected = new WeakHashMap<>();
    private T toxic;
    private double share = 1;
    private boolean isRemoved;

    ToxicRule(Class<T> kind, T toxic, RuleContext context) {
        this.kind = kind;
        this.toxic = toxic;
        this.context = context;
    }

    /** Creates the rule for a toxic that affects a share of the connections. */
    static ToxicRule<?> of(Toxic toxic, double share, RuleContext context) {
        ToxicRule<?> rule = of(toxic, context);
        rule.share = share;
        return rule;
    }

    private static ToxicRule<?> of(Toxic toxic, RuleContext context) {
        return switch (toxic) {
            case Toxic.Cut cut -> new CutRule(cut, context);
            case Toxic.Latency latency -> new LatencyRule(latency, context);
            case Toxic.Bandwidth bandwidth -> new BandwidthRule(bandwidth, context);
            case Toxic.Slicer slicer -> new SlicerRule(slicer, context);
            case Toxic.Loss loss -> new LossRule(loss, context);
            case Toxic.Duplication duplication -> new DuplicationRule(duplication, context);
            case Toxic.Corruption corruption -> new CorruptionRule(corruption, context);
            case Toxic.BlackHole blackHole -> new BlackHoleRule(blackHole, context);
            case Toxic.SlowClose slowClose -> new SlowCloseRule(slowClose, context);
            case Toxic.ResetPeer resetPeer -> new ResetPeerRule(resetPeer, context);
            case Toxic.LimitData limitData -> new LimitDataRule(limitData, context);
            case Toxic.LimitTime limitTime -> new LimitTimeRule(limitTime, context);
        };
    }

    final void change(Toxic other, double ofConnections) {
        toxic = kind.cast(other);
        share = ofConnections;
        affected.clear();
        changed();
    }

    /** Discards what the rule planned before its toxic was changed. */
    void changed() {}

    final T toxic() {
        return toxic;
    }

    final RandomGenerator random() {
        return context.random();
    }

    final long nanos() {
        return context.loop().nanos();
    }

    /** Removes the first bytes from a buffer, and returns a packet with these bytes. */
    static Packet cutOff(Packet packet, ByteBuffer bytes, int size) {
        Packet first = packet.with(bytes.slice(bytes.position(), size));
        bytes.position(bytes.position() + size);
        return first;
    }

    /**
     * Ends a connection after a time. Does nothing if {@code isWanted} is false at that moment, or if the toxic no longer affects the
     * connection.
     */
    final void breakOffAfter(Duration time, Packet packet, boolean withReset, BooleanSupplier isWanted) {
        context.loop().executeAfter(time, () -> {
            if (!isRemoved && isAffected(packet) && isWanted.getAsBoolean()) {
                packet.breakOff(withReset, toString());
            }
        });
    }

    @Override
    public final boolean stops(Packet packet) {
        return holds(packet) && isAffected(packet);
    }

    /** {@return whether the toxic holds this packet back} */
    boolean holds(Packet packet) {
        return false;
    }

    @Override
    public final List<DelayedPacket> onPacket(Packet packet) {
        return isAffected(packet) ? pass(packet) : List.of(new DelayedPacket(packet));
    }

    /** Decides on a packet of a connection that the toxic affects. */
    abstract List<DelayedPacket> pass(Packet packet);

    private boolean isAffected(Packet packet) {
        if (share >= 1) {
            return true;
        }
        return packet.isMessage() ? isDrawn() : affected.computeIfAbsent(packet.connection(), any -> isDrawn());
    }

    private boolean isDrawn() {
        return random().nextDouble() < share;
    }

    @Override
    public void removed() {
        isRemoved = true;
    }

    /** {@return whether this packet is only the beginning of a connection} */
    static boolean isBeginning(Packet packet) {
        return !packet.isEnd() && !packet.bytes().hasRemaining();
    }

    @Override
    public final String toString() {
        return toxic.toString();
    }
}
