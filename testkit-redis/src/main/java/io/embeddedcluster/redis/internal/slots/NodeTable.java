package io.embeddedcluster.redis.internal.slots;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The nodes that one node knows, and the owner of each slot in its opinion. A change must be on the disk before another node hears of it. */
public final class NodeTable {

    private final TreeMap<String, KnownNode> nodes = new TreeMap<>();
    private final @Nullable KnownNode[] owners = new KnownNode[HashSlot.COUNT];
    private final BitSet unclaimed = new BitSet(HashSlot.COUNT);
    private BitSet lost = new BitSet();
    private final TreeMap<Integer, KnownNode> migrating = new TreeMap<>();
    private final TreeMap<Integer, KnownNode> importing = new TreeMap<>();
    private KnownNode myself;
    private long currentEpoch;
    private long lastVoteEpoch;
    private boolean isChanged = true;

    /** Makes the table of a node that knows only itself. */
    NodeTable(KnownNode myself) {
        this.myself = myself;
        nodes.put(myself.id(), myself);
    }

    /** {@return the node to which this table belongs} */
    public KnownNode myself() {
        return myself;
    }

    /** {@return all nodes, sorted by id} */
    public Collection<KnownNode> all() {
        return Collections.unmodifiableCollection(nodes.values());
    }

    /** {@return a copy of the list of all nodes except this one} */
    List<KnownNode> others() {
        List<KnownNode> others = new ArrayList<>(nodes.values());
        others.remove(myself);
        return others;
    }

    public Optional<KnownNode> find(@Nullable String id) {
        return id == null ? Optional.empty() : Optional.ofNullable(nodes.get(id));
    }

    /** {@return the master of a replica, if this node knows it} */
    public Optional<KnownNode> masterOf(KnownNode node) {
        return find(node.masterId());
    }

    /** {@return the node itself if it is a master, and otherwise its master} */
    public KnownNode shardMaster(KnownNode node) {
        return masterOf(node).orElse(node);
    }

    /** {@return the replicas of a master, sorted by id} */
    public List<KnownNode> replicasOf(KnownNode master) {
        return nodes.values().stream().filter(node -> node.isReplicaOf(master)).toList();
    }

    /** {@return the number of masters with slots} */
    public int voterCount() {
        int count = 0;
        for (KnownNode node : nodes.values()) {
            count += node.isVoter() ? 1 : 0;
        }
        return count;
    }

    void add(KnownNode node) {
        nodes.put(node.id(), node);
        isChanged = true;
    }

    /** Removes a node, and all that depends on it. */
    void remove(KnownNode node) {
        releaseAll(node);
        importing.values().removeIf(node::equals);
        migrating.values().removeIf(node::equals);
        nodes.values().forEach(other -> other.reports().remove(node.id()));
        nodes.remove(node.id());
        isChanged = true;
    }

    /** Gives this node another id. Its slots must be free. */
    void rename(String newId) {
        nodes.remove(myself.id());
        myself = KnownNode.of(newId, myself.address());
        add(myself);
    }

    /** Makes a node a replica, or a master if the id is null. */
    void setMaster(KnownNode node, @Nullable String masterId) {
        Optional<KnownNode> oldMaster = masterOf(node);
        releaseAll(node);
        node.setMasterId(masterId);
        // A replica that has replaced its master needs a replica too.
        node.setHadReplicas(masterId == null);
        oldMaster.ifPresent(master -> master.setHadReplicas(!replicasOf(master).isEmpty()));
        find(masterId).ifPresent(master -> master.setHadReplicas(true));
        isChanged = true;
    }

    /** {@return the owner of a slot} */
    public Optional<KnownNode> owner(int slot) {
        return Optional.ofNullable(owners[slot]);
    }

    /** Gives a slot to a master. */
    void assign(int slot, KnownNode master) {
        release(slot);
        owners[slot] = master;
        master.addSlots(slot, slot + 1);
    }

    /**
     * Gives a range of slots without an owner to a master.
     *
     * @param end exclusive
     */
    void assignFree(int start, int end, KnownNode master) {
        // Arrays.fill is slow in a new JVM, which interprets its loop.
        owners[start] = master;
        for (int filled = 1; filled < end - start; filled *= 2) {
            System.arraycopy(owners, start, owners, start + filled, Math.min(filled, end - start - filled));
        }
        master.addSlots(start, end);
        unclaimed.clear(start, end);
        isChanged = true;
    }

    /** Takes a slot from its owner. */
    void release(int slot) {
        KnownNode owner = owners[slot];
        if (owner != null) {
            owner.removeSlot(slot);
            if (owner.equals(shardMaster(myself))) {
                lost.set(slot);
            }
        }
        owners[slot] = null;
        unclaimed.clear(slot);
        isChanged = true;
    }

    /** Counts the slots of the former master as lost. So their subscriptions end when this replica is promoted, as in Redis 7.2. */
    void markLost(KnownNode formerMaster) {
        lost.or(formerMaster.slots());
    }

    /** {@return the slots that this node or its master has lost since the last call} */
    public BitSet takeLost() {
        BitSet taken = lost;
        lost = new BitSet();
        return taken;
    }

    void releaseAll(KnownNode master) {
        ((BitSet) master.slots().clone()).stream().forEach(this::release);
    }

    /** {@return a copy of the set of slots of this node} */
    public BitSet ownSlots() {
        return (BitSet) myself.slots().clone();
    }

    /** {@return whether any node may take the slot: it has no owner, or its owner does not claim it any more} */
    boolean isFree(int slot) {
        return owners[slot] == null || unclaimed.get(slot);
    }

    /** Notes whether the owner of a slot still claims it. An unclaimed slot keeps its owner, so that clients get a redirection and no error. */
    void setClaimed(int slot, boolean isClaimed) {
        unclaimed.set(slot, !isClaimed);
    }

    /** {@return for each slot that leaves this node the node that gets it} */
    public NavigableMap<Integer, KnownNode> migrating() {
        return migrating;
    }

    /** {@return for each slot that this node gets the node that it comes from} */
    public NavigableMap<Integer, KnownNode> importing() {
        return importing;
    }

    /** {@return the highest epoch that this node has heard of} */
    public long currentEpoch() {
        return currentEpoch;
    }

    void hearEpoch(long epoch) {
        currentEpoch = Math.max(currentEpoch, epoch);
    }

    /** {@return an epoch that this node has not heard of before} */
    long nextEpoch() {
        isChanged = true;
        return ++currentEpoch;
    }

    void resetEpochs() {
        currentEpoch = 0;
        lastVoteEpoch = 0;
        isChanged = true;
    }

    /** {@return the epoch of the last vote that this node has given} */
    long lastVoteEpoch() {
        return lastVoteEpoch;
    }

    void setLastVoteEpoch(long epoch) {
        lastVoteEpoch = epoch;
        isChanged = true;
    }

    void setConfigEpoch(KnownNode node, long epoch) {
        node.setConfigEpoch(epoch);
        isChanged = true;
    }

    void markChanged() {
        isChanged = true;
    }

    /** {@return whether something must be saved since the last call} */
    boolean takeChanged() {
        boolean wasChanged = isChanged;
        isChanged = false;
        return wasChanged;
    }
}
