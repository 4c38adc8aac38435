package io.embeddedcluster.internal.zookeeper.tree;

import io.embeddedcluster.internal.zookeeper.wire.Acl;
import io.embeddedcluster.internal.zookeeper.wire.JuteReader;
import io.embeddedcluster.internal.zookeeper.wire.JuteWriter;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** All znodes, and the ephemeral znodes of each session. */
public final class ZnodeTree {

    /** The parent of ZooKeeper's own znodes. */
    public static final String ZOOKEEPER = "/zookeeper";

    /** The parent of quotas. */
    public static final String QUOTA = "/zookeeper/quota";

    /** The znode with the members of the ensemble, which every client may read. */
    public static final String CONFIG = "/zookeeper/config";

    /** observed: 3.9.6 keeps a session's ephemeral znodes in a hash set with this initial capacity. */
    private static final int EPHEMERALS_CAPACITY = 16;

    private static final byte[] EMPTY = {};
    private static final Set<String> SPECIAL =
            Collections.unmodifiableSet(new TreeSet<>(List.of(ZnodePath.ROOT, ZOOKEEPER, QUOTA, CONFIG)));
    private static final List<Acl> READ_ONLY = List.of(new Acl(1, "world", "anyone"));

    // Never iterated, so the order of this map has no effect.
    private final Map<String, Znode> nodes = new HashMap<>();
    private final TreeMap<Long, HashOrderedSet<String>> ephemerals = new TreeMap<>();
    private final TreeSet<String> containersAndTtlNodes = new TreeSet<>();
    private final Quotas quotas = new Quotas();
    private final Set<String> undigested = new LinkedHashSet<>();
    private byte[] config;
    private long digest;
    private long contentBytes;

    private ZnodeTree(byte[] config) {
        this.config = config;
    }

    /**
     * Creates the tree of a new ensemble.
     *
     * @param config the data of {@link #CONFIG}
     */
    public static ZnodeTree initial(byte[] config) {
        ZnodeTree tree = new ZnodeTree(config);
        for (String path : List.of(ZnodePath.ROOT, ZOOKEEPER, QUOTA, CONFIG)) {
            tree.add(path, new Znode(EMPTY, Acl.OPEN, EphemeralOwner.NONE, 0, 0));
        }
        // Reference zookeeper#reconfiguration: The znode `/zookeeper/config` lists the servers even if there is only
        // one server. The data version in its `Stat` is -1.
        Znode configNode = tree.existing(CONFIG);
        configNode.data = config;
        configNode.acl = READ_ONLY;
        // ZooKeeper writes this znode at its start without incrementing the versions.
        configNode.version = -1;
        configNode.aversion = -1;
        return tree;
    }

    /** {@return the present configuration, even if a super user has written other data to {@link #CONFIG}} */
    public byte[] config() {
        return config;
    }

    void config(byte[] agreed) {
        config = agreed;
    }

    /** Replaces the first configuration. Watches get no event. */
    public void initializeConfig(byte[] agreed, long zxid) {
        Znode node = existing(CONFIG);
        config = agreed;
        node.data = agreed;
        node.mzxid = zxid;
    }

    /** Sets the time of {@link #CONFIG}, if it has none yet. */
    public void setConfigTime(long millis) {
        Znode node = existing(CONFIG);
        if (node.mtime == 0) {
            node.mtime = millis;
        }
    }

    /** {@return the znode with that path, or null; the empty path means the root} */
    public @Nullable Znode find(String path) {
        return nodes.get(path.isEmpty() ? ZnodePath.ROOT : path);
    }

    /** {@return whether ZooKeeper itself needs that znode, so that clients cannot delete it} */
    public static boolean isSpecial(String path) {
        return SPECIAL.contains(path);
    }

    /** {@return the number of znodes, including the root} */
    public int size() {
        return nodes.size();
    }

    /** {@return about the length of all paths, data and ACLs} */
    public long contentBytes() {
        return contentBytes;
    }

    /** Called when a znode is new, or when its data or its ACL has changed. */
    void resized(String path, Znode node) {
        contentBytes -= node.contentBytes;
        node.contentBytes = (long) path.length() + node.dataLength() + Znode.bytesOf(node.acl);
        contentBytes += node.contentBytes;
    }

    /** {@return the paths of a session's ephemeral znodes, in the order in which ZooKeeper lists and deletes them; a copy} */
    public List<String> ephemeralsOf(long session) {
        HashOrderedSet<String> paths = ephemerals.get(session);
        return paths == null ? List.of() : paths.listOfClone();
    }

    /**
     * {@return the ephemeral znodes of each session that has ever had any, in the order of the set itself, as ZooKeeper's
     * {@code dump} shows them; a copy}
     */
    public SortedMap<Long, List<String>> ephemerals() {
        SortedMap<Long, List<String>> paths = new TreeMap<>();
        ephemerals.forEach((session, each) -> paths.put(session, each.list()));
        return paths;
    }

    /** Called when a session has ended and its ephemeral znodes are deleted. */
    public void sessionEnded(long session) {
        ephemerals.remove(session);
    }

    /** {@return the number of ephemeral znodes} */
    public int ephemeralCount() {
        return ephemerals.values().stream().mapToInt(HashOrderedSet::size).sum();
    }

    /** {@return the paths of containers and TTL nodes, in order; a copy} */
    public List<String> containersAndTtlNodes() {
        return List.copyOf(containersAndTtlNodes);
    }

    Quotas quotas() {
        return quotas;
    }

    /** {@return the length of all paths and all data; in bytes, if all paths are ASCII} */
    public long approximateDataSize() {
        long[] size = {0};
        walk(ZnodePath.ROOT, (path, node) -> {
            byte[] data = node.data();
            size[0] += path.length() + (data == null ? 0 : data.length);
        });
        return size[0];
    }

    /**
     * Returns the sum of {@link Znode#digestAt} over all znodes, except those below {@link #ZOOKEEPER}, as in ZooKeeper. Only
     * the znodes that have changed since the last call are computed again.
     */
    long digest() {
        for (String path : undigested) {
            Znode node = find(path);
            if (node != null && !path.startsWith(ZOOKEEPER + "/")) {
                digest -= node.digest;
                node.digest = node.digestAt(path);
                digest += node.digest;
            }
        }
        undigested.clear();
        return digest;
    }

    /** {@return the number of znodes that have changed since the last digest} */
    int undigestedCount() {
        return undigested.size();
    }

    /** Called when the data or the stat of a znode has changed. */
    void changed(String path) {
        undigested.add(path);
    }

    /** Visits a znode and all its descendants: parents before children, siblings in alphabetical order. */
    public void walk(String path, BiConsumer<String, Znode> visitor) {
        walk(path, node -> List.copyOf(node.children()), visitor);
    }

    private void walk(String path, Function<Znode, List<String>> children, BiConsumer<String, Znode> visitor) {
        Deque<String> todo = new ArrayDeque<>(List.of(path));
        while (!todo.isEmpty()) {
            String next = todo.pop();
            Znode node = find(next);
            if (node != null) {
                visitor.accept(next, node);
                List<String> names = children.apply(node);
                for (int i = names.size() - 1; i >= 0; i--) {
                    todo.push(ZnodePath.childOf(next, names.get(i)));
                }
            }
        }
    }

    /**
     * Starts a transaction.
     *
     * @param zxid the zxid of the transaction
     * @param timeMillis the time that the changed znodes get, in milliseconds since 1970
     */
    public TreeTransaction begin(long zxid, long timeMillis) {
        return new TreeTransaction(this, zxid, timeMillis);
    }

    /**
     * Writes the whole tree. Siblings are in the order in which clients see them, because the reader must add them in this
     * order.
     */
    public void write(JuteWriter out) {
        out.writeBuffer(config);
        out.writeInt(nodes.size());
        walk(ZnodePath.ROOT, Znode::listedChildren, (path, node) -> {
            out.writeString(path);
            node.write(out);
        });
        out.writeInt(ephemerals.size());
        ephemerals.forEach((session, paths) ->
                out.writeLong(session).writeInt(paths.highestSize()).writeStrings(paths.list()));
    }

    /** Reads a tree that {@link #write} has written. */
    public static ZnodeTree read(JuteReader in) {
        ZnodeTree tree = new ZnodeTree(Objects.requireNonNull(in.readBuffer("config")));
        int count = in.readInt("znodes");
        for (int i = 0; i < count; i++) {
            tree.add(in.readString("path"), Znode.read(in));
        }
        int sessionCount = in.readInt("sessions");
        for (int i = 0; i < sessionCount; i++) {
            long session = in.readLong("session");
            HashOrderedSet<String> paths = new HashOrderedSet<>(EPHEMERALS_CAPACITY, in.readInt("highestPathCount"));
            in.readStrings("paths").forEach(paths::add);
            tree.ephemerals.put(session, paths);
        }
        return tree;
    }

    Znode existing(String path) {
        Znode node = find(path);
        if (node == null) {
            throw new IllegalArgumentException("there is no znode " + path);
        }
        return node;
    }

    /** Adds a znode outside of a transaction. */
    private void add(String path, Znode node) {
        put(path, node);
        if (!path.equals(ZnodePath.ROOT)) {
            list(existing(ZnodePath.parentOf(path)), path, node);
        }
    }

    /** Adds a znode to the lists that clients see. */
    void list(Znode parent, String path, Znode node) {
        parent.listChild(ZnodePath.nameOf(path));
        if (EphemeralOwner.isSession(node.ephemeralOwner)) {
            ephemerals
                    .computeIfAbsent(node.ephemeralOwner, session -> new HashOrderedSet<>(EPHEMERALS_CAPACITY))
                    .add(path);
        }
    }

    /** Removes a znode from the lists that clients see. */
    void unlist(Znode parent, String path, Znode node) {
        parent.unlistChild(ZnodePath.nameOf(path));
        HashOrderedSet<String> paths = ephemerals.get(node.ephemeralOwner);
        if (paths != null) {
            paths.remove(path);
        }
    }

    void put(String path, Znode node) {
        nodes.put(path, node);
        resized(path, node);
        changed(path);
        if (!path.equals(ZnodePath.ROOT)) {
            changed(ZnodePath.parentOf(path));
            existing(ZnodePath.parentOf(path)).addChild(ZnodePath.nameOf(path));
        }
        if (node.ephemeralOwner != EphemeralOwner.NONE && !EphemeralOwner.isSession(node.ephemeralOwner)) {
            containersAndTtlNodes.add(path);
        }
        quotas.created(path);
    }

    void remove(String path) {
        Znode node = existing(path);
        nodes.remove(path);
        digest -= node.digest;
        node.digest = 0;
        contentBytes -= node.contentBytes;
        node.contentBytes = 0;
        changed(ZnodePath.parentOf(path));
        existing(ZnodePath.parentOf(path)).removeChild(ZnodePath.nameOf(path));
        containersAndTtlNodes.remove(path);
        quotas.deleted(path);
    }
}
