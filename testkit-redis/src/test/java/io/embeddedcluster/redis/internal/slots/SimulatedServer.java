package io.embeddedcluster.redis.internal.slots;

import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.redis.internal.wire.Bytes;
import java.util.BitSet;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** A server without keys, whose data is only its offset. */
final class SimulatedServer implements LocalServer {

    private final LongSupplier clock;
    private final NodeName name;
    private final Elections elections;
    private long offset;
    private long contactMillis = KnownNode.NEVER;
    private boolean isPaused;
    private @Nullable NodeAddress master;

    SimulatedServer(NodeName name, LongSupplier clock, Elections elections, long offset) {
        this.name = name;
        this.clock = clock;
        this.elections = elections;
        this.offset = offset;
    }

    void write(long length) {
        offset += length;
    }

    /** Gets all data of a master. */
    void copy(SimulatedServer from) {
        offset = from.offset;
        contactMillis = clock.getAsLong();
    }

    boolean isPaused() {
        return isPaused;
    }

    @Nullable
    NodeAddress master() {
        return master;
    }

    @Override
    public long offset() {
        return offset;
    }

    @Override
    public long masterSilenceMillis() {
        return clock.getAsLong() - contactMillis;
    }

    @Override
    public int keyCount(int slot) {
        return keys(slot, Long.MAX_VALUE).size();
    }

    @Override
    public List<Bytes> keys(int slot, long most) {
        return List.of();
    }

    @Override
    public boolean hasKeys() {
        return false;
    }

    @Override
    public void release(int slot) {}

    @Override
    public void elected(long epoch, BitSet slots) {
        elections.won(name, epoch, slots);
    }

    @Override
    public void follow(NodeAddress newMaster) {
        master = newMaster;
    }

    @Override
    public void lead() {
        master = null;
    }

    @Override
    public void clear() {
        offset = 0;
    }

    @Override
    public void publish(Bytes channel, Bytes message, boolean isSharded) {}

    @Override
    public void pauseWrites(boolean newPaused) {
        isPaused = newPaused;
    }
}
