package io.embeddedcluster.redis.internal.history;

import io.embeddedcluster.internal.host.Clock;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.redis.internal.effect.Effect;
import io.embeddedcluster.redis.internal.history.Branch.Beginning;
import io.embeddedcluster.redis.internal.history.Branch.Reason;
import io.embeddedcluster.redis.internal.history.WriteLedger.Election;
import io.embeddedcluster.redis.internal.history.WriteLedger.Release;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.Numbers;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Counts the changes of one run of a server. A change is a group of effects, so it has the same number on the master, on its replicas and on the
 * disk.
 *
 * <p>Data that leaves the memory carries a mark with its position. A mark has the form of an effect, but no server runs it.
 *
 * <p>Threading: the event loop of the node.
 */
public final class DataHistory {

    private static final Bytes MARK = Bytes.of("#position");

    private final WriteLedger ledger;
    private final NodeWrites writes;
    private final NodeName node;
    private final Clock clock;
    private @Nullable Branch branch;
    private long change;
    private @Nullable Branch storedBranch;
    private long storedChange;

    /** Begins without data. */
    public DataHistory(WriteLedger ledger, NodeName node, Clock clock) {
        this.ledger = ledger;
        this.writes = ledger.of(node);
        this.node = node;
        this.clock = clock;
    }

    /** {@return the number of the last change} */
    public long change() {
        return change;
    }

    /** The server changes its data next. */
    public void advance() {
        change++;
    }

    /** {@return the position of the data} */
    public Position position() {
        Branch present = branch;
        if (present == null) {
            throw new IllegalStateException(node + " has not begun a branch");
        }
        return new Position(present, change);
    }

    /**
     * The server continues with its own changes.
     *
     * @param id of replication
     * @param offset of replication
     */
    public void begin(Reason reason, String id, long offset) {
        Beginning beginning = new Beginning(reason, node, id, offset, clock.millis());
        branch = new Branch(beginning, branch, change);
        ledger.add(branch);
    }

    /** The server continues with the changes of a master, and has the same ones so far. */
    public void follow(String id) {
        ledger.branch(id).ifPresent(followed -> {
            followed.heldBy(node);
            branch = followed;
        });
    }

    /** The server is still a master. */
    public void seen() {
        if (branch != null && branch.beginning().node().equals(node)) {
            branch.seen(clock.millis());
        }
    }

    /** {@return the mark for a copy of the present data} */
    public List<Effect> mark() {
        return mark(0, change);
    }

    private List<Effect> mark(int database, long marked) {
        Bytes id = Bytes.of(branch == null ? "" : branch.beginning().id());
        return List.of(new Effect(database, List.of(MARK, id, Bytes.of(marked))));
    }

    /** {@return the mark that must stand before the last change on the disk; empty if this change follows the one before it there} */
    public List<Effect> markOfGap(int database) {
        boolean isGap = branch != storedBranch || change != storedChange + 1;
        storedBranch = branch;
        storedChange = change;
        return isGap ? mark(database, change - 1) : List.of();
    }

    /** {@return whether a group is a mark. This server then has the data of this position} */
    public boolean take(List<Effect> group) {
        if (!isMark(group)) {
            return false;
        }
        List<Bytes> mark = group.get(0).command();
        follow(mark.get(1).text());
        change = Numbers.whole(mark.get(2)).orElse(change);
        return true;
    }

    /** {@return whether a group is a mark, and no change} */
    public static boolean isMark(List<Effect> group) {
        return !group.isEmpty() && group.get(0).command().get(0).equals(MARK);
    }

    /** The reply to a write has left the server. */
    public void acknowledged(AcknowledgedWrite write) {
        writes.add(write);
    }

    /**
     * The server has told a client that a replica has all changes up to an offset.
     *
     * @param id of replication
     */
    public void confirmed(String id, String replica, long offset) {
        ledger.confirmed(id, replica, offset);
    }

    /** The server has won an election. */
    public void elected(long epoch, BitSet slots) {
        ledger.elected(new Election(node, epoch, slots));
    }

    /** Another server has got these keys from {@code MIGRATE}, with all their changes so far. */
    public void migrated(List<Bytes> keys) {
        Position position = position();
        keys.forEach(key -> ledger.migrated(key, position));
    }

    /**
     * Another master has got a slot from this one.
     *
     * @param left the keys that are still in the slot, and that the server deletes now
     */
    public void release(int slot, List<Bytes> left) {
        ledger.released(new Release(slot, position(), Set.copyOf(left)));
    }
}
