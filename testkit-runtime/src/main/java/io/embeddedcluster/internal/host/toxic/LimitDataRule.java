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

/** Closes a connection after a number of bytes. */
final class LimitDataRule extends ToxicRule<Toxic.LimitData> {

    private final Map<Object, Long> passed = new WeakHashMap<>();

    LimitDataRule(Toxic.LimitData toxic, RuleContext context) {
        super(Toxic.LimitData.class, toxic, context);
    }

    @Override
    List<DelayedPacket> pass(Packet packet) {
        if (packet.isMessage() || packet.isEnd() || isBeginning(packet)) {
            return List.of(new DelayedPacket(packet));
        }
        ByteBuffer bytes = packet.bytes();
        long before = passed.getOrDefault(packet.connection(), 0L);
        long left = Math.max(0, toxic().bytes() - before);
        passed.merge(packet.connection(), Math.min(left, bytes.remaining()), Long::sum);
        if (left > bytes.remaining()) {
            return List.of(new DelayedPacket(packet));
        }
        fired();
        List<DelayedPacket> last = new ArrayList<>();
        if (left > 0) {
            last.add(new DelayedPacket(cutOff(packet, bytes, (int) left)));
        }
        packet.with(bytes).discard();
        last.add(new DelayedPacket(new Close(packet, toString())));
        return Collections.unmodifiableList(last);
    }

    /** Closes a connection after all earlier data is delivered. */
    private record Close(Packet packet, String reason) implements Packet {

        @Override
        public Object connection() {
            return packet.connection();
        }

        @Override
        public boolean isEnd() {
            return true;
        }

        @Override
        public void deliver() {
            breakOff(false, reason);
        }

        @Override
        public void breakOff(boolean withReset, String why) {
            packet.breakOff(withReset, why);
        }
    }
}
