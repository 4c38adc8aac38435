package io.embeddedcluster.redis.internal.slots;

import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What a node knows of one node of its cluster, or of itself. Times are in milliseconds of cluster time.
 *
 * <pre>
 *   OK --- no answer for the node timeout ---&gt; SUSPECTED --- majority of masters ---&gt; FAILED
 *    ^                                             |                                    |
 *    +------------------ answers ------------------+------------------------------------+
 * </pre>
 */
public final class KnownNode {

    /** A time before all others. Differences to it do not overflow. */
    static final long NEVER = Long.MIN_VALUE / 4;

    /** Whether a node works, in the opinion of another node. */
    public enum Health {
        OK,
        /** The other node gets no answer. */
        SUSPECTED,
        /** A majority of masters gets no answer. */
        FAILED
    }

    private final String id;
    private final boolean isHandshake;
    private final BitSet slots = new BitSet(HashSlot.COUNT);
    private int slotCount;
    private final Map<String, Long> reports = new TreeMap<>();
    private NodeAddress address;
    private @Nullable String masterId;
    private boolean hadReplicas;
    private long configEpoch;
    private long offset;
    private Health health = Health.OK;
    private long failedMillis = NEVER;
    private long firstPingMillis = NEVER;
    private long lastPingMillis = NEVER;
    private long pongMillis = NEVER;
    private long heardMillis = NEVER;

    private KnownNode(String id, NodeAddress address, boolean isHandshake) {
        this.id = id;
        this.address = address;
        this.isHandshake = isHandshake;
    }

    /** {@return a master without slots} */
    static KnownNode of(String id, NodeAddress address) {
        return new KnownNode(id, address, false);
    }

    /**
     * Returns a node of which only the address is known.
     *
     * @param temporaryId the id until the node has told its own
     */
    static KnownNode handshake(String temporaryId, NodeAddress address) {
        return new KnownNode(temporaryId, address, true);
    }

    public String id() {
        return id;
    }

    /** {@return whether the node has not told its id yet} */
    public boolean isHandshake() {
        return isHandshake;
    }

    public NodeAddress address() {
        return address;
    }

    void setAddress(NodeAddress newAddress) {
        address = newAddress;
    }

    /** {@return whether the address is unknown, because another node answers at the old one} */
    public boolean isLost() {
        return address.equals(NodeAddress.UNKNOWN);
    }

    public boolean isMaster() {
        return masterId == null;
    }

    /** {@return the id of the master, or null if this node is a master} */
    public @Nullable String masterId() {
        return masterId;
    }

    void setMasterId(@Nullable String newMasterId) {
        masterId = newMasterId;
    }

    boolean isReplicaOf(KnownNode master) {
        return master.id.equals(masterId);
    }

    /** {@return whether this master has had a replica, so that it gets another one if it loses them all} */
    boolean hadReplicas() {
        return hadReplicas;
    }

    void setHadReplicas(boolean newHadReplicas) {
        hadReplicas = newHadReplicas;
    }

    /** {@return the slots of this master; only {@link NodeTable} may change them} */
    BitSet slots() {
        return slots;
    }

    /** {@return the slots of this master as ranges, in ascending order} */
    public List<SlotRange> ranges() {
        return SlotRange.of(slots);
    }

    public int slotCount() {
        return slotCount;
    }

    /**
     * Adds slots that the node does not own yet.
     *
     * @param end exclusive
     */
    void addSlots(int start, int end) {
        slots.set(start, end);
        slotCount += end - start;
    }

    /** Removes a slot that the node owns. */
    void removeSlot(int slot) {
        slots.clear(slot);
        slotCount--;
    }

    /** {@return whether the node has a vote} */
    public boolean isVoter() {
        return isMaster() && !slots.isEmpty();
    }

    /** {@return the epoch in which the node, or its master, has got its slots} */
    public long configEpoch() {
        return configEpoch;
    }

    void setConfigEpoch(long epoch) {
        configEpoch = epoch;
    }

    /** {@return the offset of replication that the node has last told} */
    public long offset() {
        return offset;
    }

    void setOffset(long newOffset) {
        offset = newOffset;
    }

    public Health health() {
        return health;
    }

    public boolean isFailed() {
        return health == Health.FAILED;
    }

    void suspect() {
        health = Health.SUSPECTED;
    }

    void fail(long now) {
        health = Health.FAILED;
        failedMillis = now;
    }

    void recover() {
        health = Health.OK;
    }

    long failedMillis() {
        return failedMillis;
    }

    /** {@return when each master has last reported that it gets no answer from this node, by its id} */
    Map<String, Long> reports() {
        return reports;
    }

    void pinged(long now) {
        lastPingMillis = now;
        if (!awaitsPong()) {
            firstPingMillis = now;
        }
    }

    void answered(long atMillis) {
        pongMillis = atMillis;
        firstPingMillis = NEVER;
    }

    void heard(long now) {
        heardMillis = now;
    }

    boolean awaitsPong() {
        return firstPingMillis != NEVER;
    }

    /** {@return when the first ping without an answer was sent, or {@link #NEVER}} */
    long firstPingMillis() {
        return firstPingMillis;
    }

    long lastPingMillis() {
        return lastPingMillis;
    }

    long pongMillis() {
        return pongMillis;
    }

    /** {@return when any message has last arrived from this node} */
    long heardMillis() {
        return heardMillis;
    }
}
