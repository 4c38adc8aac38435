package io.embeddedcluster.redis.internal.check;

import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.redis.internal.history.Position;
import java.util.BitSet;
import java.util.Optional;

/**
 * The state of a running server, as the server reports it.
 *
 * @param position of its data
 * @param master the master that this replica has a connection to; empty for a master, and for a replica without a connection
 * @param isMaster whether the server accepts writes
 * @param slots the part of the cluster that this master serves; empty without a cluster
 */
public record ServerView(
        NodeName node, Position position, boolean isMaster, Optional<NodeName> master, Optional<Slots> slots) {

    /**
     * The slots of a master.
     *
     * @param importing slots that a user moves to this master, and that still belong to another one
     */
    public record Slots(BitSet owned, BitSet importing, long epoch) {}

    /** {@return this view if the sentinels have chosen another master} The server may not know this yet, but its data no longer counts. */
    public ServerView replaced() {
        return new ServerView(node, position, false, master, slots);
    }

    /** {@return whether clients write a slot here, in the opinion of this server} */
    boolean owns(int slot) {
        return isMaster && slots.filter(served -> served.owned().get(slot)).isPresent();
    }

    /** {@return whether {@code MIGRATE} writes a slot here} */
    boolean imports(int slot) {
        return isMaster && slots.filter(served -> served.importing().get(slot)).isPresent();
    }

    long epoch() {
        return slots.map(Slots::epoch).orElse(0L);
    }
}
