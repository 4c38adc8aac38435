package io.embeddedcluster.redis.internal.history;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.redis.internal.wire.Bytes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Remembers what the servers of a cluster have promised, also those that have ended: acknowledged writes, confirmations by replicas, elections, and
 * slots that have moved.
 *
 * <p>Threading: servers write on their event loops, and a check reads on its own thread.
 */
public final class WriteLedger {

    /**
     * The number of evicted keys that {@code history().findings()} lists as problems of a test. The testkit forgets
     * older evictions.
     */
    @Limit("Redis")
    private static final int MOST_EVICTIONS = 100;

    private final Map<String, Branch> branches = new TreeMap<>();
    private final Map<NodeName, NodeWrites> writes = new TreeMap<>();
    private final AtomicInteger writerCount = new AtomicInteger();
    private final Map<String, Long> confirmedOffsets = new TreeMap<>();
    private final List<Election> elections = new ArrayList<>();
    private final List<Release> releases = new ArrayList<>();
    private final Deque<Migration> migrations = new ArrayDeque<>();

    private final Deque<Eviction> evictions = new ArrayDeque<>();

    /** The lost writes of earlier tests. */
    private Set<Position> forgotten = Set.of();

    /** {@code MIGRATE} has given a key to another server, with the changes up to this position. */
    public record Migration(Bytes key, Position position) {}

    /**
     * A master has deleted a key because its memory was full.
     *
     * @param millis cluster time
     */
    public record Eviction(String key, String story, long millis) {}

    /** A replica has replaced its master by votes, and has got its slots. */
    public record Election(NodeName winner, long epoch, BitSet slots) {}

    /**
     * A master has lost a slot to another one.
     *
     * @param position of the data of the old master
     * @param deletedKeys the keys that the old master still had, and had to delete. All others were moved before
     */
    public record Release(int slot, Position position, Set<Bytes> deletedKeys) {}

    synchronized void add(Branch branch) {
        branches.put(branch.beginning().id(), branch);
    }

    /** {@return the branch with this replication id; empty if a fault has damaged the id} */
    synchronized Optional<Branch> branch(String id) {
        return Optional.ofNullable(branches.get(id));
    }

    /** {@return the writes that clients of a node have made} */
    public synchronized NodeWrites of(NodeName node) {
        return writes.computeIfAbsent(node, _ -> new NodeWrites(node, writerCount));
    }

    /** {@return the writes of all nodes, sorted by the names of the nodes} */
    public synchronized List<NodeWrites> writes() {
        return List.copyOf(writes.values());
    }

    /**
     * A master has told a client that a replica has all changes up to an offset.
     *
     * @param id of replication
     * @param replica the name of the node
     */
    public synchronized void confirmed(String id, String replica, long offset) {
        confirmedOffsets.merge(id + " " + replica, offset, Math::max);
    }

    /** {@return up to which offset a master has told its clients that a replica has all changes; 0 if it has not} */
    public synchronized long confirmedOffset(String id, String replica) {
        return confirmedOffsets.getOrDefault(id + " " + replica, 0L);
    }

    /** A replica has won an election. */
    public synchronized void elected(Election election) {
        elections.add(election);
    }

    /** {@return all elections, in the order of their ends} */
    public synchronized List<Election> elections() {
        return List.copyOf(elections);
    }

    /** A master has lost a slot to another one. */
    public synchronized void released(Release release) {
        releases.add(release);
    }

    /** {@return all slots that have moved, in this order} */
    public synchronized List<Release> releases() {
        return List.copyOf(releases);
    }

    synchronized void migrated(Bytes key, Position position) {
        if (migrations.size() == NodeWrites.CAPACITY) {
            migrations.removeFirst();
        }
        migrations.addLast(new Migration(key, position));
    }

    /** {@return the newest migrations of keys} */
    public synchronized List<Migration> migrations() {
        return List.copyOf(migrations);
    }

    public synchronized void evicted(Eviction eviction) {
        if (evictions.size() == MOST_EVICTIONS) {
            evictions.removeLast();
        }
        evictions.addFirst(eviction);
    }

    /** {@return the last evictions, the newest first} */
    public synchronized List<Eviction> evictions() {
        return List.copyOf(evictions);
    }

    public synchronized void forgetEvictions() {
        evictions.clear();
    }

    /** Sets the lost writes that later results leave out. */
    public synchronized void forget(Set<Position> lost) {
        forgotten = Set.copyOf(lost);
    }

    /** {@return whether later results leave out the loss of this write} */
    public synchronized boolean isForgotten(Position write) {
        return forgotten.contains(write);
    }
}
