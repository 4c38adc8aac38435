package io.embeddedcluster.internal.zookeeper.tree;

import io.embeddedcluster.internal.zookeeper.wire.Acl;
import io.embeddedcluster.internal.zookeeper.wire.Stat;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The changes with one zxid, which succeed or fail together.
 *
 * <p>Each change is in the tree at once, so that the next part of a multi sees it. {@link #rollback} undoes all changes.
 * Watches see the changes only after {@link #commit}. The caller must check that each change is possible.
 */
public final class TreeTransaction {

    private final ZnodeTree tree;
    private final long zxid;
    private final long timeMillis;
    private final List<TreeChange> changes = new ArrayList<>();
    private final Deque<Runnable> undo = new ArrayDeque<>();

    /** Changes of the lists that clients read. They wait for the commit, because an undone change could alter the order. */
    private final List<Runnable> listChanges = new ArrayList<>();

    private final Map<String, byte @Nullable []> statsBefore = new TreeMap<>();

    /** Numbers for the next sequential child that have overflowed. */
    private final Map<String, Integer> overflowedNumbers = new TreeMap<>();

    TreeTransaction(ZnodeTree tree, long zxid, long timeMillis) {
        this.tree = tree;
        this.zxid = zxid;
        this.timeMillis = timeMillis;
    }

    /** {@return the zxid of the changes} */
    public long zxid() {
        return zxid;
    }

    /** {@return the tree, including the changes so far} */
    public ZnodeTree tree() {
        return tree;
    }

    // Reference zookeeper#stricter-or-more-robust: concurrent creations of sequential znodes, after the counter has
    // reached 2147483647 | the numbers continue at -2147483648 | the counter stops, so the creations get NODE_EXISTS.
    // Only within one `multi` does the counter overflow
    /**
     * {@return the number for the next sequential child}
     *
     * <p>observed: 3.9.6 stops at the largest int, and overflows only within one transaction ({@code
     * SequentialOverflowParityTest}).
     */
    public int nextChildNumber(String parent) {
        return overflowedNumbers.getOrDefault(parent, tree.existing(parent).childCreations);
    }

    /** Creates a znode. Its parent must exist. Returns the znode's stat before quotas are updated. */
    public Stat create(String path, byte @Nullable [] data, List<Acl> acl, long ephemeralOwner) {
        Znode parent = tree.existing(ZnodePath.parentOf(path));
        Znode node = new Znode(data, List.copyOf(acl), ephemeralOwner, zxid, timeMillis);
        long pzxid = parent.pzxid;
        int creations = parent.childCreations;
        int next = nextChildNumber(ZnodePath.parentOf(path)) + 1;
        tree.put(path, node);
        listChanges.add(() -> tree.list(parent, path, node));
        overflowedNumbers.remove(path);
        if (next > creations) {
            parent.childCreations = next;
            parent.pzxid = zxid;
        } else {
            overflowedNumbers.put(ZnodePath.parentOf(path), next);
        }
        undo.push(() -> {
            tree.remove(path);
            parent.childCreations = creations;
            parent.pzxid = pzxid;
        });
        Stat stat = node.stat();
        initializeUsage(path);
        updateUsage(path, node.dataLength(), 1);
        changes.add(new TreeChange(TreeChange.Kind.CREATED, path, node.acl, parent.acl, zxid));
        return stat;
    }

    /** Deletes a znode. It must not have children. */
    public void delete(String path) {
        Znode node = tree.existing(path);
        Znode parent = tree.existing(ZnodePath.parentOf(path));
        long pzxid = parent.pzxid;
        tree.remove(path);
        listChanges.add(() -> tree.unlist(parent, path, node));
        parent.pzxid = zxid;
        undo.push(() -> {
            tree.put(path, node);
            parent.pzxid = pzxid;
        });
        updateUsage(path, -node.dataLength(), -1);
        changes.add(new TreeChange(TreeChange.Kind.DELETED, path, node.acl, parent.acl, zxid));
    }

    /** Replaces a znode's data and increments its version. */
    public Znode setData(String path, byte @Nullable [] data) {
        Znode node = tree.existing(path);
        byte[] oldData = node.data;
        int oldLength = node.dataLength();
        long oldMzxid = node.mzxid;
        long oldMtime = node.mtime;
        node.data = data;
        node.mzxid = zxid;
        node.mtime = timeMillis;
        node.version++;
        tree.resized(path, node);
        tree.changed(path);
        undo.push(() -> {
            node.data = oldData;
            node.mzxid = oldMzxid;
            node.mtime = oldMtime;
            node.version--;
            tree.resized(path, node);
        });
        updateUsage(path, node.dataLength() - oldLength, 0);
        changes.add(new TreeChange(TreeChange.Kind.DATA_CHANGED, path, node.acl, List.of(), zxid));
        return node;
    }

    /**
     * Replaces the configuration and the data of {@link ZnodeTree#CONFIG}. As in ZooKeeper, the version of that znode stays -1,
     * because the data has its own version.
     */
    public Znode setConfig(byte[] data) {
        byte[] oldConfig = tree.config();
        tree.config(data);
        undo.push(() -> tree.config(oldConfig));
        Znode node = setData(ZnodeTree.CONFIG, data);
        int counted = node.version;
        node.version = -1;
        undo.push(() -> node.version = counted);
        // observed: persistent watches get two events, for the activation and for the transaction
        changes.add(changes.get(changes.size() - 1));
        return node;
    }

    /** Replaces a znode's ACL and increments its ACL version. */
    public Znode setAcl(String path, List<Acl> acl) {
        Znode node = tree.existing(path);
        List<Acl> oldAcl = node.acl;
        node.acl = List.copyOf(acl);
        node.aversion++;
        tree.resized(path, node);
        tree.changed(path);
        undo.push(() -> {
            node.acl = oldAcl;
            node.aversion--;
            tree.resized(path, node);
        });
        return node;
    }

    // Reference zookeeper#stricter-or-more-robust: hard quotas | can miss some acknowledged writes when they count the
    // usage | count each acknowledged write
    /**
     * Returns the quota limit that a change would exceed, or null.
     *
     * <p>As in ZooKeeper, the check uses the numbers before the transaction, so the parts of a multi do not add up.
     *
     * @param bytes the number of bytes by which the data grows
     * @param count the number of additional znodes
     * @throws IllegalArgumentException if the limits have the wrong format
     */
    public @Nullable QuotaExcess exceededQuota(String path, long bytes, long count) {
        String subtree = tree.quotas().subtreeAround(path);
        Znode limits = subtree == null ? null : tree.find(Quotas.limitsOf(subtree));
        if (subtree == null || limits == null) {
            return null;
        }
        QuotaNumbers allowed = QuotaNumbers.parse(limits.data);
        Znode stats = tree.find(Quotas.statsOf(subtree));
        if (stats == null) {
            return null;
        }
        QuotaNumbers present = QuotaNumbers.parse(statsBefore.getOrDefault(subtree, stats.data));
        return QuotaExcess.find(subtree, allowed, present, bytes, count);
    }

    /** A new {@code zookeeper_stats} gets the present usage of its subtree. */
    private void initializeUsage(String path) {
        String subtree = Quotas.subtreeOf(path, Quotas.STATS);
        if (subtree != null) {
            long[] sums = {0, 0};
            tree.walk(subtree.isEmpty() ? ZnodePath.ROOT : subtree, (each, node) -> {
                sums[0]++;
                sums[1] += node.dataLength();
            });
            tree.existing(path).data = QuotaNumbers.of(sums[0], sums[1]).toBytes();
        }
    }

    // Reference zookeeper#stricter-or-more-robust: a client writes invalid data into `zookeeper_stats`, the znode with
    // the usage of a quota | the server stops | the server stops updating the usage. With `enforceQuota`, a write that
    // is subject to this quota gets MARSHALLING_ERROR
    private void updateUsage(String path, long bytes, long count) {
        String subtree = tree.quotas().subtreeAround(path);
        Znode stats = subtree == null ? null : tree.find(Quotas.statsOf(subtree));
        if (subtree == null || stats == null) {
            return;
        }
        byte[] before = stats.data;
        statsBefore.putIfAbsent(subtree, before);
        QuotaNumbers numbers;
        try {
            numbers = QuotaNumbers.parse(before);
        } catch (IllegalArgumentException notOurs) {
            // A client has written other data to this znode. A real server would stop here; this one stops counting.
            return;
        }
        stats.data = numbers.with(numbers.get(QuotaNumbers.COUNT) + count, numbers.get(QuotaNumbers.BYTES) + bytes)
                .toBytes();
        undo.push(() -> stats.data = before);
    }

    /** Makes the changes final and passes them to the listener. */
    public void commit(TreeChange.Listener listener) {
        undo.clear();
        listChanges.forEach(Runnable::run);
        changes.forEach(listener::changed);
    }

    /** Undoes all changes. */
    public void rollback() {
        undo.forEach(Runnable::run);
        undo.clear();
        listChanges.clear();
        changes.clear();
    }
}
